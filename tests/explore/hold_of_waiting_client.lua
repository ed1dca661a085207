-- The client never receives the lock. If a repair grants it, the client holds it only as long as
-- in this file.
-- explore | 1 | every_request_granted +violated
-- repaired | --set repaired=true
local repaired = param("repaired", false)
local lock = algorithm {
  name = "timed_lock", provides = "mutex", messages = { ASK = {}, GRANT = {} },
  on_request = {
    ACQUIRE = function(me) me:send(0, "ASK") end,
    RELEASE = function(me) me:disarm("limit") end },
  on_message = {
    ASK = function(me, m)
      if repaired then me:send(m.from, "GRANT") else me:arm("idle", "50ms") end
    end,
    GRANT = function(me) me:arm("limit", "5ms") me:indicate("GRANTED") end },
  on_timer = { idle = function() end, limit = function(me) me:check(false, "held too long") end },
}
return scenario {
  nodes = 2, run = lock {}, links = { latency = "1ms" },
  workload = lock_clients { clients = { 1 }, hold = "2ms", entries = 1 },
}
