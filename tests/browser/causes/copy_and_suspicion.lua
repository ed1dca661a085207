-- A paused holder is suspected. The earlier copy of a REQUEST is harmless.
return scenario {
  nodes = 3, duration = "400ms", settle = "300ms", links = { latency = uniform("1ms", "3ms") },
  run = mutex.ricart_agrawala {
    failure_detector = failure_detector.heartbeat { interval = "8ms", timeout = "25ms" },
  },
  workload = lock_clients { think = "3ms", hold = "30ms", entries = 2 },
  faults = {
    duplicate("REQUEST", nth(1), { from = 2, to = 1 }),
    at("32.24ms", pause(0, { lasts = "50ms" })),
  },
}
