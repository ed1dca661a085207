-- A client that holds for no time releases between two messages of its node to itself.
-- explore | 1 | 3  the client of node 0 releases the lock
-- explore --set random=true | 1 | 3  the client of node 0 releases the lock
-- explore --set hold=1ms | 0 | in any order of messages and events$
local tidy = algorithm {
  name = "tidy", provides = "mutex",
  messages = { BEGIN = "begin", WORK = "work", FINISH = "finish" },
  state = { is_busy = false },
  on_request = {
    ACQUIRE = function(me) me:send(0, "BEGIN") end,
    RELEASE = function(me) me:check(not me.is_busy or me:random(200) > 1, "it is not busy") end,
  },
  on_message = {
    BEGIN = function(me)
      me.is_busy = true
      me:indicate("GRANTED", { resource = 0 })
      me:send(0, "WORK")
    end,
    WORK = function(me) me:send(0, "FINISH") end,
    FINISH = function(me) me.is_busy = false end,
  },
}

return scenario {
  nodes = 1, run = tidy {},
  workload = lock_clients {
    think = 0, entries = 1,
    hold = param("random", false) and normal("1ms", "1ms") or param("hold", 0 * ms), -- often 0
  },
}
