-- Every message arrives twice and a client crashes, but only the pause is the cause.
return scenario { nodes = 3, run = mutex.coordinator { lease = "20ms", request_timeout = "10ms" },
  links = { duplicate = "100%" }, duration = "2s",
  workload = lock_clients { clients = {1, 2}, think = "1ms", hold = "15ms", entries = 1 },
  faults = { at("5ms", pause(1, { lasts = "100ms" })),
             at("8ms", crash(2, { lasts = "1ms" })) } }
