-- The steps of a run say which message is not accepted at its end.
-- explore --entries 1 | 1 | Node 1 does not accept GRANT from node 0 .see .accepts.., and 1 more
local lock = algorithm {
  name = "deaf", provides = "mutex", promises = { "every_request_granted" },
  messages = { ASK = "asks", GRANT = "grants" },
  on_request = {
    ACQUIRE = function(me) me:send(1 - me.id, "ASK") end,
    RELEASE = function() end,
  },
  accepts = { GRANT = function() return false end },
  on_message = {
    ASK = function(me, m) me:send(m.from, "GRANT") end,
    GRANT = function(me) me:indicate("GRANTED") end,
  },
}

return scenario { nodes = 2, run = lock {}, workload = lock_clients { entries = 1 } }
