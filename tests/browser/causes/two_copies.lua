-- Only the copy of the REQUEST leads to a grant without a request.
return scenario {
  nodes = 3, run = mutex.coordinator {},
  workload = lock_clients { clients = { 1, 2 }, think = "10ms", hold = "5ms", entries = 5 },
  faults = { duplicate("RELEASE", nth(1), "3ms"), duplicate("REQUEST", nth(1), "20ms") },
}
