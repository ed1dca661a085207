-- Only one of 1,000 values leads to a comparison of times. The round trip always takes 74 ms.
-- explore | 3 | assertions +inconclusive
local audit = algorithm {
  name = "audit", requests = { GO = {} }, messages = { PING = "ping", PONG = "pong" },
  state = { sent = 0 * ms },
  on_request = { GO = function(me) me.sent = me:clock() me:send(1, "PING") end },
  on_message = {
    PING = function(me) me:send(0, "PONG") end,
    PONG = function(me)
      if me:random(1000) == 77 then me:check(me:clock() - me.sent < 70 * ms, "too slow") end
    end,
  },
}
return scenario { nodes = 2, run = audit {}, links = { latency = "37ms" }, duration = "1s",
  faults = { at("1ms", request(0, "GO")) } }
