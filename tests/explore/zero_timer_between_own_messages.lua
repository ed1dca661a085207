-- A timer of 0 expires between two messages of a node to itself: also in a search without times,
-- and if another event of the same instant sends the second message.
-- explore | 3 | events can overtake the messages of a node to itself
-- explore --untimed --set chain=true | 3 | events can overtake the messages of a node to itself
local chain = param("chain", false)
local worker = algorithm {
  name = "worker", provides = "work", requests = { START = {}, STOP = {} },
  messages = { BEGIN = "begin", FINISH = "finish" },
  state = { is_started = false, is_stopping = false, is_busy = false },
  on_request = {
    START = function(me) me:send(me.id, "BEGIN") me:arm("look", 0 * ms) end,
    STOP = function(me)
      me.is_stopping = not me.is_started and me:random(100) == 1
      if me.is_stopping and not chain then me:send(me.id, "FINISH") end
    end,
  },
  on_message = {
    BEGIN = function(me)
      me.is_started, me.is_busy = true, me.is_stopping
      if chain then me:send(me.id, "FINISH") end
    end,
    FINISH = function(me) me.is_busy = false end,
  },
  on_timer = { look = function(me) me:check(not me.is_busy, "not busy") end },
}

return scenario {
  nodes = 1, run = worker {}, duration = "1s",
  faults = { at("1ms", request(0, "START")), at("1ms", request(0, "STOP")) },
}
