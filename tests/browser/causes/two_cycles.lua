-- Two deadlocks begin at the same time, and have no client in common.
local function locks(node, first, second)
  return process(node, function(p) p:lock(first) p:sleep("5ms") p:lock(second) end)
end
return scenario {
  nodes = 5, resources = 4, run = mutex.coordinator {}, preempt = false,
  processes = { locks(1, 0, 1), locks(3, 2, 3), locks(2, 1, 0), locks(4, 3, 2) },
  expect = { no_deadlock = "holds", every_process_ends = "any", every_request_granted = "any" },
}
