-- A message is sent at time 0, after one of on_boot to its own node. Its delay counts from then.
-- explore | 1 | The same as a scenario
local greeter = algorithm {
  name = "greeter", provides = "greeter", requests = { ASK = {} },
  messages = { BEGIN = "begin", HELLO = "hello" }, state = { has_heard = false },
  on_boot = function(me) if me.id == 0 then me:send(0, "BEGIN") end end,
  on_request = { ASK = function() end },
  on_message = {
    BEGIN = function(me) me:send(1, "HELLO") end,
    HELLO = function(me) me.has_heard = true end,
  },
}

property("heard", "node 1 has heard of node 0", function(run)
  if not run.nodes[1].has_heard then return "it has not" end
end, { at = "ASK" })

return scenario {
  nodes = 2, run = greeter {}, duration = "1s", faults = { at("9ms", request(1, "ASK")) },
}
