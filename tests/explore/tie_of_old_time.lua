-- The search remembers ages only up to the timeout. But a much older time is no tie with it.
-- explore | 0 | expires +holds in all runs
local function has_expired(me) return me:clock() - me.since >= 4 * ms end

local watcher = algorithm {
  name = "watcher", messages = { PING = "ping" },
  state = { since = 0 * ms, is_late = false, has_missed = false },
  on_boot = function(me)
    me.since = me:clock()
    if me.id == 0 then me:send(1, "PING") else me:arm("look", "20ms") end
  end,
  on_message = { PING = function(me) me.is_late = has_expired(me) end },
  on_timer = { look = function(me) me.has_missed = not has_expired(me) end },
}

property("expires", "4 ms are over after 20 ms", function(run)
  if run.nodes[1].has_missed then return "they are not" end
end)

return scenario {
  nodes = 2, run = watcher {}, duration = "1s", links = { latency = uniform("1ms", "8ms") },
}
