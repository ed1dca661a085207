-- Node 1 learns a wrong value. Nobody waits, and the crash comes much later.
local a = algorithm {
  name = "a", provides = "x", requests = { PUT = {} }, indications = { LEARN = {} },
  messages = { M = {} },
  on_request = { PUT = function(me) me:send(1, "M") end },
  on_message = { M = function(me) me:indicate("LEARN") end },
}
property("right_value", "a live node learns nothing", function(run)
  local e = run.LEARN[1]
  if e and run.nodes[e.node].up then return "node 1 has learnt it", e end
end)
return scenario {
  nodes = 2, run = a {}, duration = "1s",
  faults = { at("1ms", request(0, "PUT")), at("500ms", crash(1, { lasts = "5ms" })) },
}
