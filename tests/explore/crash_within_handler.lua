-- A property is false only if its node crashes within a handler.
-- explore --faults 'crash 1' | 1 | is_idle +violated
local sender = algorithm {
  name = "sender", provides = "work", requests = { GO = {} },
  messages = { NEWS = "news" }, stable = { is_busy = false },
  on_request = { GO = function(me)
    me.is_busy = true
    me:broadcast("NEWS")
    me.is_busy = false
  end },
  on_message = { NEWS = function() end },
}

property("is_idle", "node 0 is idle at each crash", function(run)
  if run.nodes[0].up and run.nodes[0].is_busy then return "it is busy" end
end, { at = "crash" })

return scenario {
  nodes = 3, run = sender {}, duration = "1s", faults = { at("1ms", request(0, "GO")) },
}
