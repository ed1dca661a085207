-- Without senders, `from` would match nothing. And a bound can hide a case.
-- explore --faults 'crash 1 of 0' | 1 | live_sender +violated
-- explore --faults 'crash 1 of 0' --anonymous | 2 | with --anonymous, no message has a sender
-- explore --faults 'duplicate 1' --bound got=1 | 0 | arrived twice +unreachable within the bound
local greeting = algorithm {
  name = "greeting", provides = "greeting", requests = { GO = {} }, messages = { HELLO = "hello" },
  state = { got = 0 },
  on_request = { GO = function(me) me:send(1, "HELLO") end },
  on_message = { HELLO = function(me) me.got = me.got + 1 end },
}

property("live_sender", "HELLO comes from a live node", function(run)
  if not run.nodes[0].up and #run.GO > 0 and run.nodes[1].got == 0 then return "node 0 is down" end
end, { at = { received = "HELLO", from = 0 } })

return scenario {
  nodes = 2, run = greeting {}, duration = "1s", faults = { at("1ms", request(0, "GO")) },
  reach = { ["it has arrived twice"] = function(run) return run.nodes[1].got == 2 end },
}
