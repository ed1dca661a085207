-- A measure() that fails in the shortest run, which lacks a request, hides no violation.
-- explore | 1 | a function of the scenario fails
-- repeated with an error
-- repeated | uniform_agreement +violated
local hasty = algorithm {
  name = "hasty", promises = { "uniform_agreement" }, state = { decided = false },
  requests = { PROPOSE = { value = 0 } }, indications = { DECIDE = { value = 0 } },
  messages = { VALUE = { value = 0 } },
  on_request = { PROPOSE = function(me, m) me:send(all(), "VALUE", m) end },
  on_message = { VALUE = function(me, m)
    if not me.decided then me:indicate("DECIDE", m) end
    me.decided = true
  end },
}
measure("last", "the time of the last proposal", function(run) return run.PROPOSE[3].at end)

local faults = {}
for node = 0, 2 do
  faults[node + 1] = at((1 + 50 * node) * ms, request(node, "PROPOSE", { value = node }))
end
return scenario {
  nodes = 3, run = hasty {}, duration = "1s", links = { latency = exponential("3ms") },
  faults = faults,
}
