-- The result names the value that makes the tick short, as the scenario has written it.
-- explore | 0 | ticks of 500 us, because of a request at 10.5 ms
-- explore --set first=4ms | 0 | ticks of 500 us, because of a request at 10.5 ms
local ping = algorithm {
  name = "ping", provides = "ping", requests = { GO = {} }, messages = { PING = "ping" },
  on_request = { GO = function(me) me:send(1, "PING") end },
  on_message = { PING = function(me) me:arm("t", "5ms") end },
  on_timer = { t = function(me) end },
}
return scenario { nodes = 2, run = ping {}, duration = "1s",
  links = { latency = uniform("1ms", "2ms") },
  faults = { at(param("first", "0ms"), request(0, "GO")), at("10.5ms", request(0, "GO")) } }
