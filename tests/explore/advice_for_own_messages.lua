-- In the first run that the search finds, a message of node 0 to itself waits, and no scenario
-- repeats that. The result names the option that finds another run.
-- explore | 3 | with --own-first
-- explore --own-first | 1 | short_queue +violated
local lock = algorithm {
  name = "queue", provides = "mutex", promises = { "mutual_exclusion", "every_request_granted" },
  messages = { ASK = "asks", GRANT = "grants", LEAVE = "leaves" },
  state = { holder = nobody, queue = list(16, nobody) },
  on_request = {
    ACQUIRE = function(me) me:send(0, "ASK") end,
    RELEASE = function(me) me:send(0, "LEAVE") end,
  },
  on_message = {
    ASK = function(me, m) me.queue:add(m.from) end,
    LEAVE = function(me) me.holder = nobody end,
    GRANT = function(me) me:indicate("GRANTED") end,
  },
  on_any = function(me)
    if me.holder == nobody and #me.queue > 0 then
      me.holder = me.queue:remove(1)
      me:send(me.holder, "GRANT")
    end
  end,
}

property("short_queue", "at most one client waits", function(run)
  if #run.nodes[0].queue > 1 then return "two clients wait" end
end, { at = { received = "ASK" } })

return scenario { nodes = 3, run = lock {}, links = { latency = exponential("1ms") },
  workload = lock_clients { think = "5ms", hold = "2ms", entries = 2 } }
