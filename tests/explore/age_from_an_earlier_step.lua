-- A round trip of 200 to 800 ms is measured in one step, and used in a later one. Ticks of 100 ms
-- miss 772 ms, so `accepts` and a division must make them shorter. Ties do not disturb a sort.
-- explore --set use=accepts | 1 | ticks of 1.00 ms
-- explore --set use=divides | 1 | ticks of 1.00 ms
-- explore --set use=sorts | 0 | none fails in any run
local use = param("use", "accepts")

local pinger = algorithm {
  name = "pinger", messages = { PING = {}, PONG = {}, REPORT = { trip = 0 * ms } },
  state = { sent = 0 * ms, trips = list(3, 0 * ms) },
  on_boot = function(me) if me.id == 0 then me:arm("ping", "100ms") end end,
  on_timer = { ping = function(me) me.sent = me:clock() me:send(1, "PING") end },
  accepts = use == "accepts" and {
    REPORT = function(_, m) return m.trip > 771 * ms and m.trip < 773 * ms end,
  } or nil,
  on_message = {
    PING = function(me) me:send(0, "PONG") end,
    PONG = function(me)
      if use ~= "sorts" then return me:send(1, "REPORT", { trip = me:clock() - me.sent }) end
      me.trips:add(me:clock() - me.sent)
      table.sort(me.trips)
      if #me.trips < 3 then me:arm("ping", "100ms") end
    end,
    REPORT = function(me, m) me:check(use == "divides" and m.trip // ms ~= 772, "772 ms") end,
  },
}

return scenario {
  nodes = 2, run = pinger {}, duration = "9s", links = { latency = uniform("100ms", "400ms") },
}
