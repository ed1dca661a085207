-- Only a latency between two ticks reaches the case. That says nothing against the assertions.
-- explore | 0 | assertions +none fails in any run
-- explore | 0 | between +(not reached|reached in the run)
local aging = algorithm {
  name = "aging", provides = "aging", requests = { GO = {} },
  messages = { PING = { sent = 0 * ms } }, state = { is_between = false },
  on_request = { GO = function(me) me:send(1, "PING", { sent = me:clock() }) end },
  on_message = {
    PING = function(me, m)
      local age = me:clock() - m.sent
      me.is_between = age > 2 * ms and age < 3 * ms
    end,
  },
}

return scenario {
  nodes = 2, run = aging {}, duration = "100ms", links = { latency = uniform("1ms", "4ms") },
  faults = { at("1ms", request(0, "GO")) },
  reach = { between = function(run) return run.nodes[1].is_between end },
}
