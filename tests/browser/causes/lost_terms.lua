-- All nodes lose their stable storage, and a term begins again.
local forget = { stable = "lost", lasts = "1ms" }
return scenario {
  nodes = 3, run = memory.replicated { log = log.raft {} },
  workload = memory_clients { think = "10ms", accesses = 30, writes = "50%" },
  faults = { at("400ms", crash(0, forget), crash(1, forget), crash(2, forget)) },
}
