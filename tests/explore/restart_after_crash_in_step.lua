-- Node 0 stores its grant only after it has sent it. A repaired lock can send later, and then
-- crashes later. So the restart belongs to the crash, and has no time of its own.
-- explore --faults "restart 1 of 0" | 1 | crashes immediately after it has sent 1 message
-- written | immediately = true, lasts = "1ms"
local lock = algorithm {
  name = "once", provides = "mutex", promises = { "mutual_exclusion" },
  messages = { ASK = {}, GRANT = {} }, stable = { is_given = false },
  on_request = { ACQUIRE = function(me) me:send(0, "ASK") end, RELEASE = function() end },
  on_message = {
    ASK = function(me, m)
      if me.is_given then return end
      me:send(m.from, "GRANT")
      me.is_given = true
    end,
    GRANT = function(me) me:indicate("GRANTED") end,
  },
}
return scenario {
  nodes = 3, run = lock {}, links = { latency = "1ms" }, duration = "1s",
  workload = lock_clients { clients = { 1, 2 }, hold = "2ms", entries = 1 },
  expect = { every_request_granted = "any" },
}
