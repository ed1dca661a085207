-- A distribution without a spread has one value, so the answer is always in time.
-- explore --set kind=normal | 0 | latency 2.00 ms$
-- explore --set kind=log_normal | 0 | latency 2.00 ms$
-- explore --set kind=exponential | 0 | latency 0$
-- explore --set kind=pareto | 0 | latency 0$
-- explore --set kind=weibull | 0 | latency 0$
local latencies = {
  normal = normal("2ms", 0), log_normal = log_normal("2ms", 0), exponential = exponential(0),
  pareto = pareto(0, 2), weibull = weibull(0, 2),
}
local timeout = 3 * ms * param("factor", 1.5)

local ping = algorithm {
  name = "ping", messages = { PING = "ping", PONG = "pong" }, state = { has_answer = false },
  on_boot = function(me) if me.id == 0 then me:send(1, "PING") me:arm("late", timeout) end end,
  on_message = {
    PING = function(me, m) me:send(m.from, "PONG") end,
    PONG = function(me) me.has_answer = true end,
  },
  on_timer = { late = function(me) me:check(me.has_answer, "the answer is in time") end },
}

return scenario {
  nodes = 2, run = ping {}, duration = "1s", clocks = { offset = normal(0, 0) },
  links = { latency = latencies[param("kind", "normal")] },
}
