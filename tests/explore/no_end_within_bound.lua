-- A counter exceeds each bound, so no run ends. Does a property of the end hold then?
-- explore --bound beats=5 --faults "duplicate 1" | 3 | once +not checked: .* no run ends
-- explore --bound beats=5 --in-flight 1 | 0 | at most 1 message in flight
-- explore --bound beats=5 --faults "duplicate 1, loss 1" | 0 | can stay false in runs
-- explore --set at_once=true --faults "duplicate 1" | 1 | twice +not reached before the violation
local counter = algorithm {
  name = "counter", provides = "counting",
  requests = { START = {} }, indications = { STARTED = {} },
  messages = { GO = "start" }, state = { beats = 0, starts = 0 },
  on_request = { START = function(me) me:send(1, "GO") end },
  on_message = { GO = function(me)
    me.starts = me.starts + 1
    me:indicate("STARTED")
    me:arm("beat", "2ms")
  end },
  on_timer = { beat = function(me)
    me.beats = me.beats + 1
    me:arm("beat", "2ms")
  end },
}

property("once", "the counter starts only once", function(run)
  if #run.STARTED > 1 then return "it has started again" end
end, { at = param("at_once", false) and "STARTED" or nil })

return scenario {
  nodes = 2, run = counter {}, duration = "20ms", settle = "10ms",
  faults = { at("1ms", request(0, "START")) },
  reach = { twice = function(run) return run.nodes[1].starts == 2 end },
}
