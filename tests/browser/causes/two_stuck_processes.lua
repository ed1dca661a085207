-- One process is stuck from the start, the other one only later.
return scenario { nodes = 1, run = channel.shared_memory {}, preempt = false, processes = {
  process(0, { name = "a" }, function(p) local m = p:mutex("m") p:lock(m) p:lock(m) end),
  process(0, { name = "b" }, function(p) p:sleep("50ms") p:wait(p:semaphore("s", 0)) end),
} }
