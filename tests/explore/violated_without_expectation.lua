-- Does a search say how to get past a violation of a property that no algorithm promises?
-- explore | 1 | no algorithm promises it; .* expect = \{ every_request_granted = "any" \}
-- explore --set granted=any | 0 | deadlock_detected +holds in all runs
local granted = param("granted", "")

local function both(first, second)
  return function(p)
    p:lock(first) p:sleep("10ms") p:lock(second)
    p:unlock(second) p:unlock(first)
  end
end

return scenario {
  nodes = 3,
  resources = 2,
  run = mutex.chandy_misra_haas { mutex = mutex.coordinator {} },
  processes = { process(1, both(0, 1)), process(2, both(1, 0)) },
  expect = { every_process_ends = "any", every_request_granted = granted ~= "" and granted or nil },
}
