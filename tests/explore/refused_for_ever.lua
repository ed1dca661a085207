-- A client asks again and again. A run needs 60,000 events to call this a violation.
-- only a random run shows it
-- explore | 1 | every_request_granted +violated
local lock = algorithm {
  name = "lock", provides = "mutex", promises = { "every_request_granted" },
  messages = { ASK = "ask", GRANT = "grant", NO = "no", LEAVE = "leave" },
  state = { holder = nobody },
  on_request = {
    ACQUIRE = function(me) me:send(0, "ASK") end,
    RELEASE = function(me) me:send(0, "LEAVE") end,
  },
  on_message = {
    ASK = function(me, m)
      if me.holder == nobody then me.holder = m.from end
      me:send(m.from, me.holder == m.from and "GRANT" or "NO")
    end,
    NO = function(me) me:send(0, "ASK") end,
    LEAVE = function(me, m) if m.from ~= 2 then me.holder = nobody end end,
    GRANT = function(me) me:indicate("GRANTED") end,
  },
}

return scenario {
  nodes = 3, run = lock {}, links = { latency = exponential("1ms") },
  workload = lock_clients { clients = { 1, 2 }, think = "5ms", hold = "2ms", entries = 1 },
}
