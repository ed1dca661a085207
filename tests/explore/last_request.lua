-- Node 0 looks at its queue only when a request arrives. At `duration`, the requests stop.
-- explore | 1 | every_request_granted +violated
local lazy = algorithm {
  name = "lazy", provides = "mutex", promises = { "mutual_exclusion", "every_request_granted" },
  messages = { ASK = "may I enter?", GRANT = "you may", LEAVE = "I have left" },
  state = { is_held = false, queue = list(4, nobody) },
  on_request = {
    ACQUIRE = function(me) me:send(0, "ASK") end,
    RELEASE = function(me) me:send(0, "LEAVE") end,
  },
  on_message = {
    ASK = function(me, m)
      me.queue:add(m.from)
      if not me.is_held then me:send(me.queue:remove(1), "GRANT") end
      me.is_held = true
    end,
    GRANT = function(me) me:indicate("GRANTED") end,
    LEAVE = function(me) me.is_held = false end,
  },
}

return scenario {
  nodes = 3, run = lazy {}, duration = "1s", links = { latency = "1us", fifo = true },
  workload = lock_clients { clients = { 1, 2 }, think = exponential("100ms"), hold = "100us" },
}
