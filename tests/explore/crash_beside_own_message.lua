-- Node 1 crashes within its step while node 0 waits for its message to itself.
-- explore | 0 | p +holds in all runs
-- explore --faults "crash 1" | 1 | node 1 crashes before it sends anything
local a = algorithm {
  name = "a", provides = "x", requests = { GO = {} },
  messages = { ASK = "ask", OWN = "own", ACK = "ack" },
  state = { busy = false }, stable = { half = false },
  on_request = { GO = function(me) me.busy = true me:send(1, "ASK") me:send(me.id, "OWN") end },
  on_message = {
    OWN = function(me) me.busy = false end, ACK = function() end,
    ASK = function(me) me.half = true me:send(0, "ACK") me.half = false end,
  },
}
property("p", "no half write while node 0 is busy", function(run)
  if run.nodes[0].busy and run.nodes[1].half then return "there is one" end
end, { at = "any" })
return scenario {
  nodes = 2, run = a {}, links = { latency = 0 }, duration = "100ms",
  faults = { at("3ms", request(0, "GO")) },
}
