-- The property is false at the end of a run, so the shortest run needs no crash.
-- explore --faults "crash 1" | 1 | is false at the end of the run
local a = algorithm {
  name = "a", provides = "svc", requests = { GO = {} },
  messages = { P = "p" }, state = { got = false },
  on_request = { GO = function(me) me:send(1, "P") end },
  on_message = { P = function(me) me.got = true end },
}
property("p", "node 1 gets nothing", function(run)
  if run.nodes[1].got then return "it has" end
end, { at = "crash" })
return scenario { nodes = 2, run = a {}, duration = "1s", faults = { at("1ms", request(0, "GO")) } }
