-- The lease is too short only if one link has a long `base` and another one a short one.
-- explore | 3 | violates mutual_exclusion.*; it depends on the `base`
-- explore | 3 | latency 6.00 ms to 7.00 ms \(all links have a long `base`\)
-- The scenario of a violation says so if it needs a longer pause than the search.
-- explore --faults "pause 1 for 3ms" | 1 | node 1 pauses
-- written | a pause is longer here than --faults allows
local server = algorithm {
  name = "server", provides = "mutex", promises = { "mutual_exclusion" },
  messages = { ASK = {}, GRANT = {}, LEAVE = {} },
  state = { holder = nobody, queue = list(8, nobody) },
  on_request = {
    ACQUIRE = function(me) me:send(0, "ASK") end,
    RELEASE = function(me) me:send(0, "LEAVE") end,
  },
  on_message = {
    ASK = function(me, m) me.queue:add(m.from) end,
    GRANT = function(me) me:indicate("GRANTED") end,
    LEAVE = function(me, m)
      if m.from == me.holder then me.holder = nobody me:disarm("lease") end
    end,
  },
  on_timer = { lease = function(me) me.holder = nobody end },
  on_any = function(me)
    if me.holder == nobody and #me.queue > 0 then
      me.holder = me.queue:remove(1)
      me:send(me.holder, "GRANT")
      me:arm("lease", "6ms")
    end
  end,
}

return scenario {
  nodes = 3, run = server {},
  links = { latency = uniform("1ms", "2ms"), base = uniform("0ms", "5ms") },
  workload = lock_clients {
    clients = { 1, 2 }, think = uniform("0ms", "2ms"), hold = "2ms", entries = 1,
  },
}
