-- The search leaves the elect() out, without which this Raft has no leader. That is no violation.
-- explore | 3 | some requests or functions in .faults. are left out
return scenario { nodes = 2, objects = 1, links = { latency = "1ms" },
  run = memory.replicated { log = log.raft { timeout = "0ms" } },
  workload = memory_clients { clients = { 0 }, think = "5ms", accesses = 1, writes = "100%" },
  faults = { at("1ms", elect(1)) } }
