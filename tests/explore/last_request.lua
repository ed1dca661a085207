-- Node 0 looks at its queue only when a request arrives. At `duration`, the requests stop.
-- explore | 1 | every_request_granted +violated
-- explore --set pings=true | 1 | waits for ever while these steps repeat
local pings = param("pings", false)

local lazy = algorithm {
  name = "lazy", provides = "mutex", promises = { "mutual_exclusion", "every_request_granted" },
  messages = { ASK = "may I enter?", GRANT = "you may", LEAVE = "I have left", PING = "ping" },
  state = { is_held = false, queue = list(4, nobody) },
  on_boot = function(me) if pings and me.id == 1 then me:send(2, "PING") end end,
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
    PING = function(me, m) me:send(m.from, "PING") end,
    GRANT = function(me) me:indicate("GRANTED") end,
    LEAVE = function(me) me.is_held = false end,
  },
}

return scenario {
  nodes = 3, run = lazy {}, duration = "1s", settle = "100ms",
  links = { latency = "1us", fifo = true },
  workload = lock_clients { clients = { 1, 2 }, think = exponential("100ms"), hold = "100us" },
}
