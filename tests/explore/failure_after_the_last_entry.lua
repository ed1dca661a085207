-- The assertion fails after the only client has finished, which ends a run.
-- explore | 1 | The same as a scenario
-- repeated | the lock is free
local lock = algorithm {
  name = "lock", provides = "mutex", messages = { ASK = {}, GRANT = {}, LEAVE = {} },
  state = { busy = false },
  on_request = {
    ACQUIRE = function(me) me:send(0, "ASK") end,
    RELEASE = function(me) me:send(0, "LEAVE") end,
  },
  on_message = {
    ASK = function(me, m) me.busy = true me:send(m.from, "GRANT") end,
    GRANT = function(me) me:indicate("GRANTED") end,
    LEAVE = function(me) me:check(not me.busy, "the lock is free") end,
  },
}

return scenario {
  nodes = 2, run = lock {}, workload = lock_clients { clients = { 1 }, entries = 1 },
}
