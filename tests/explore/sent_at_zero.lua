-- The only run passes. The search takes each time for a later one than 0, and a scenario that
-- moves the request a little must not confirm that.
-- explore | 3 | assertions +inconclusive
-- explore --timed | 3 | assertions +inconclusive
-- explore --set at=1ms | 1 | stamp failed in on_message of node 1: not at the start
local stamp = algorithm {
  name = "stamp", requests = { GO = {} }, messages = { M = { sent = 0 * ms } },
  on_request = { GO = function(me) me:send(1, "M", { sent = me:clock() }) end },
  on_message = { M = function(me, m) me:check(m.sent == 0 * ms, "not at the start") end },
}
return scenario { nodes = 2, run = stamp {}, links = { latency = "5ms" }, duration = "1s",
  faults = { at(param("at", 0 * ms), request(0, "GO")) } }
