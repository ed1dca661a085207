-- The copy of a REQUEST is harmless; the delayed HOLD is the cause.
return scenario { nodes = 3,
  run = mutex.coordinator { request_timeout = "10ms", alive_timeout = "5ms" },
  workload = lock_clients { clients = {1, 2}, think = "1ms", hold = "150ms", entries = 1 },
  faults = { delay("HOLD", nth(1), "30ms"),
             duplicate("REQUEST", nth(3), { from = 2 }) } }
