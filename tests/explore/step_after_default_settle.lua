-- The second client would enter at 103 s, but the default `settle` ends the run before.
-- explore | 3 | but the runs of the scenario end at 62.0 s at the latest
-- explore --set duration=200s | 1 | mutual_exclusion +violated
local lease = algorithm {
  name = "lease", provides = "mutex", promises = { "mutual_exclusion" },
  messages = { ASK = {}, GRANT = {} }, state = { is_given = false, queue = list(2, nobody) },
  on_request = { ACQUIRE = function(me) me:send(0, "ASK") end, RELEASE = function() end },
  on_message = {
    ASK = function(me, m) me.queue:add(m.from) end,
    GRANT = function(me) me:indicate("GRANTED") end,
  },
  on_timer = { lease = function(me) me.is_given = false end },
  on_any = function(me)
    if not me.is_given and #me.queue > 0 then
      me.is_given = true
      me:send(me.queue:remove(1), "GRANT")
      me:arm("lease", "100s")
    end
  end,
}

return scenario {
  nodes = 3, run = lease {}, links = { latency = "1s" }, duration = param("duration", "2s"),
  workload = lock_clients { clients = { 1, 2 }, think = "1s", hold = "200s", entries = 1 },
}
