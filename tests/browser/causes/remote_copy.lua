-- The copy of a REQUEST breaks the queue, far from the node that then waits for ever.
return scenario {
  nodes = 5, topology = ring(), routing = "shortest", run = mutex.naimi_trehel {},
  links = { latency = exponential("2ms") },
  workload = lock_clients { think = "3ms", hold = "5ms", entries = 2 },
  faults = { duplicate("REQUEST", nth(2), { from = 3, to = 0 }) },
}
