-- The answer is back after 210 us. A scenario that repeats the steps with 1 ms each fails, but that
-- says nothing about this one.
-- explore | 2 | compares its clock with 1.00 ms after the start
-- explore --set limit=20us | 1 | ping failed in on_message of node 0: too late
local limit = param("limit", 1 * ms)
local ping = algorithm {
  name = "ping", requests = { GO = {} }, messages = { PING = "ping", PONG = "pong" },
  on_request = { GO = function(me) me:send(1, "PING") end },
  on_message = {
    PING = function(me, m) me:send(m.from, "PONG") end,
    PONG = function(me) me:check(me:clock() < limit, "too late") end,
  },
}
return scenario { nodes = 2, run = ping {}, links = { latency = uniform("50us", "100us") },
  duration = "1s", faults = { at("10us", request(0, "GO")) } }
