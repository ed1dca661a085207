-- A follower's disk is full.
return scenario { nodes = 3, run = memory.replicated { log = log.raft {} },
  links = { latency = exponential("2ms") },
  workload = programs { [2] = { wait("600ms"), write(0, 1) } },
  faults = { at("500ms", disk(2, { full = true })) } }
