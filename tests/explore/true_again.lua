-- A property that returns a record is false after the first offer, but true at the end of each run.
-- explore | 3 | ends_with_max +not checked: it is false for some time .* `liveness = true`
-- explore --set liveness=true | 0 | ends_with_max +holds in all runs
-- explore --set bug=forgets | 1 | ends_with_max +violated
-- explore --set bug=fails | 1 | ends_with_max +violated
local bug = param("bug", "none")

local flood = algorithm {
  name = "flood", provides = "maximum",
  requests = { OFFER = { value = 0 } }, indications = { BEST = { value = 0 } },
  messages = { MAX = { value = 0 } }, state = { best = 0 },
  on_request = { OFFER = function(me, m) me:send(all(), "MAX", m) end },
  on_message = { MAX = function(me, m)
    me:check(bug ~= "fails" or me.best == 0, "there is only one offer")
    if m.value > me.best or bug == "forgets" then
      me.best = m.value
      me:indicate("BEST", m)
    end
  end },
}

property("ends_with_max", "the last value that a node reports is 9", function(run)
  local last = {}
  for _, e in ipairs(run.BEST) do last[e.node] = e end
  for i, e in pairs(last) do
    if e.value ~= 9 then return "node " .. i .. " ends with " .. e.value, e end
  end
end, { liveness = param("liveness", false) })

return scenario {
  nodes = 3, run = flood {}, duration = "1s", links = { latency = exponential("2ms") },
  faults = { at("1ms", request(0, "OFFER", { value = 4 }), request(1, "OFFER", { value = 9 })) },
}
