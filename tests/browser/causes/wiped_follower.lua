-- A follower loses its disk; links lose 5 %.
return scenario { nodes = 3, run = memory.replicated { log = log.raft {} },
  links = { latency = "2ms", loss = param("loss", "5%") },
  workload = memory_clients { think = "20ms", writes = "50%" }, duration = "2s", settle = "30s",
  faults = { at("500ms", crash(2, { lasts = "50ms", stable = "lost" })) } }
