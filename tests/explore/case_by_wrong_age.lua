-- Both messages take the same time, so the estimate is exact.
-- explore | 0 | wrong_estimate +unreachable
local cristian = algorithm {
  name = "cristian", provides = "time", requests = { SYNC = {} },
  messages = { ASK = {}, TIME = { t = 0 * ms } }, state = { sent = 0 * ms, wrong = false },
  on_request = { SYNC = function(me) me.sent = me:clock() me:send(1, "ASK") end },
  on_message = {
    ASK = function(me, m) me:send(m.from, "TIME", { t = me:clock() }) end,
    TIME = function(me, m) me.wrong = m.t + (me:clock() - me.sent) / 2 ~= me:clock() end,
  },
}
return scenario {
  nodes = 2, run = cristian {}, duration = "1s", links = { latency = "1ms" },
  faults = { at("1ms", request(0, "SYNC")) },
  reach = { wrong_estimate = function(run) return run.nodes[0].wrong end },
}
