-- A handler in C reads its clock, and the violation needs an order of two steps at the same tick.
-- explore --faults "pause 1" | 1 | mutual_exclusion +violated
return scenario {
  nodes = 2, run = mutex.token_ring { regenerate = "5ms" }, links = { latency = "1ms" },
  workload = lock_clients { think = "1ms", hold = "3ms", entries = 2 },
}
