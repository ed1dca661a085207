-- A cut has long ended, but the majority stays paused.
return scenario {
  nodes = 3, run = memory.replicated { log = log.raft {} }, duration = "3s",
  workload = memory_clients { think = "50ms", writes = "50%" },
  faults = { at("500ms", cut(0, 1, { lasts = "100ms" })), at("1s", pause(1), pause(2)) },
}
