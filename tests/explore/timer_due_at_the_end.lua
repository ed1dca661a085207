-- A timer of node 1 is due at the last step. If it expires first, its message hides the violation.
-- explore | 1 | granted_in_order +violated
return scenario {
  nodes = 2, run = mutex.coordinator { request_timeout = "4ms", alive_timeout = "8ms" },
  links = { latency = exponential("1ms"), fifo = true },
  workload = lock_clients { think = uniform("1ms", "3ms"), hold = exponential("2ms"), entries = 1 },
  expect = { every_request_granted = "any", mutual_exclusion = "any", granted_in_order = "holds" },
}
