-- A DEC that overtakes its PREP is ignored. Node 1 decides only if the DEC arrives again.
-- explore | 1 | The same as a scenario
-- explore --keep | 0 | holds if each message arrives again and again
local early = algorithm {
  name = "early", provides = "consensus", promises = { "termination" },
  requests = { PROPOSE = { value = 0 } }, indications = { DECIDE = { value = 0 } },
  messages = { PREP = {}, DEC = { value = 0 } }, state = { ready = false, decided = false },
  on_request = {
    PROPOSE = function(me, m)
      me:indicate("DECIDE", m)
      me:broadcast("PREP")
      me:broadcast("DEC", m)
    end,
  },
  on_message = {
    PREP = function(me) me.ready = true end,
    DEC = function(me, m)
      if me.ready and not me.decided then me.decided = true me:indicate("DECIDE", m) end
    end,
  },
}
return scenario {
  nodes = 2, run = early {}, duration = "1s",
  faults = { at("1ms", request(0, "PROPOSE", { value = 7 })) },
}
