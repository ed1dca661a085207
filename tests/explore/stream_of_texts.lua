-- The state of a mailbox depends only on its texts, not on the order of earlier arrivals and calls.
-- explore --set n=16 | 0 | ^  1292 states, complete
local n = param("n", 12)
return scenario { nodes = 2, run = channel.mailbox { mails = 64 }, links = { fifo = true },
  processes = {
    process(0, { name = "producer" }, function(p) for i = 1, n do p:send(1, "item") end end),
    process(1, { name = "consumer" }, function(p) for i = 1, n do p:receive() end end),
  } }
