-- The second client enters exactly when the first one must release.
-- explore --entries 1 | 1 | A holder must release at the instant of the last step
return scenario {
  nodes = 3, run = mutex.coordinator { request_timeout = "6ms", alive_timeout = "1ms" },
  links = { latency = uniform("1ms", "2ms") },
  workload = lock_clients { think = exponential("40ms"), hold = "5ms", entries = 1 },
}
