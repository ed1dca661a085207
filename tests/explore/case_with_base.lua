-- `base` is drawn once for each link, so both round trips take the same time.
-- explore | 0 | differ +not reached in a run
-- explore | 0 | slow +reached after 3 steps
local ping = algorithm {
  name = "ping", provides = "ping", requests = { GO = {} }, messages = { PING = {} },
  state = { fast = false, slow = false, sent = 0 * ms },
  on_request = { GO = function(me) me.sent = me:clock() me:send(1, "PING") end },
  on_message = { PING = function(me)
    if me.id == 1 then me:send(0, "PING")
    elseif me:clock() - me.sent >= 6 * ms then me.slow = true
    else me.fast = true end
  end },
}
return scenario {
  nodes = 2, run = ping {}, duration = "1s", links = { base = uniform("1ms", "3ms") },
  faults = { at("1ms", request(0, "GO")), at("10ms", request(0, "GO")) },
  reach = {
    differ = function(run) return run.nodes[0].fast and run.nodes[0].slow end,
    slow = function(run) return run.nodes[0].slow end,
  },
}
