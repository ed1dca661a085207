-- With `reorder`, a message takes 1 ms or 5 ms. It is handled in between only if it has to wait.
-- explore | 0 | none fails in any run
-- explore --set age=1ms | 1 | assertions +violated
-- explore --set age=5ms | 1 | assertions +violated
-- explore --set age=1ms --set probability=100% | 0 | none fails in any run
-- explore --faults "pause 1" | 1 | assertions +violated
-- explore --set fifo=true | 1 | assertions +violated
-- explore --set fifo=true --set age=2ms | 0 | none fails in any run
-- explore --set selective=true --set age=2ms | 1 | assertions +violated
local age = param("age", 3 * ms)

local ping = algorithm {
  name = "ping", provides = "ping", requests = { GO = {} }, messages = { PING = { sent = 0 * ms } },
  state = { is_ready = false },
  accepts = param("selective", false) and { PING = function(me) return me.is_ready end } or nil,
  on_boot = function(me) me:arm("ready", "3ms") end,
  on_timer = { ready = function(me) me.is_ready = true end },
  on_request = { GO = function(me) me:send(1, "PING", { sent = me:clock() }) end },
  on_message = { PING = function(me, m) me:check(me:clock() - m.sent ~= age, "another age") end },
}
return scenario {
  nodes = 2, run = ping {}, duration = "1s",
  links = { latency = "1ms", fifo = param("fifo", false),
            reorder = { probability = param("probability", "50%"), by = "4ms" } },
  faults = { at("1ms", request(0, "GO")), at("3ms", request(0, "GO")) },
}
