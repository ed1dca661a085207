-- Clients with a limit of entries stop at `duration`, too. Then the other one never gets its turn.
-- explore | 1 | every_request_granted +violated
-- explore --set duration=false | 0 | every_request_granted +holds in all runs
-- explore --set bounded=true | 0 | clients do not stop at `duration`
-- explore --entries 2 | 0 | clients do not stop at `duration`
local turns = algorithm {
  name = "turns", provides = "mutex", promises = { "mutual_exclusion", "every_request_granted" },
  messages = { TURN = "your turn" }, state = { has_turn = false, waits = false },
  on_boot = function(me) me.has_turn = me.id == 0 end,
  on_request = {
    ACQUIRE = function(me) me.waits = true end,
    RELEASE = function(me) me.has_turn = false me:send(1 - me.id, "TURN") end,
  },
  on_message = { TURN = function(me) me.has_turn = true end },
  on_any = function(me)
    if me.has_turn and me.waits then me.waits = false me:indicate("GRANTED") end
  end,
}

local think = param("bounded", false) and uniform(0, "20ms") or exponential("20ms")
return scenario {
  nodes = 2, run = turns {}, duration = param("duration", true) and "1s" or nil,
  workload = lock_clients { entries = 2, think = think, hold = "1ms" },
}
