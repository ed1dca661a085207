-- Do algorithms with timeouts keep their promises if only the faults that they allow happen?
local locks = {
  suzuki_kasami = mutex.suzuki_kasami { regenerate = "300ms" },
  token_ring = mutex.token_ring { acknowledge = "20ms" },
  token_ring_recall = mutex.token_ring {
    acknowledge = "20ms", silence = "100ms", regenerate = "300ms", recall = true,
  },
  token_ring_regenerate = mutex.token_ring { acknowledge = "30ms", regenerate = "1s" },
  elected = mutex.coordinator { election = log.raft {} },
  elected_timeout = mutex.coordinator { election = log.raft {}, request_timeout = "50ms" },
  coordinator = mutex.coordinator { request_timeout = "20ms" },
  coordinator_epochs = mutex.coordinator { request_timeout = "20ms", epochs = true },
  detector = mutex.ricart_agrawala {
    request_timeout = "20ms", failure_detector = failure_detector.heartbeat {},
  },
}
local memories = {
  write_invalidate = memory.write_invalidate {
    retransmit = "20ms", durable = true, give_up_after = 20,
  },
  replicated = memory.replicated { log = log.raft {} },
}
local name = param("stack", "suzuki_kasami")
return scenario {
  nodes = 4,
  run = locks[name] or memories[name],
  links = { latency = exponential("1ms"), fifo = true },
  workload = locks[name] and
    lock_clients { think = exponential("5ms"), hold = "2ms", entries = 15 } or
    memory_clients { think = exponential("5ms"), writes = "40%", accesses = 15 },
}
