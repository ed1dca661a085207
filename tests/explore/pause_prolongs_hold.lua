-- The scenario of the violation needs its pause: the client itself holds the resource for 4 ms.
-- explore | 0 | mutual_exclusion +holds in all runs
-- explore --faults "pause 1" | 1 | node 1 pauses
-- written | p:lock(0) p:sleep("4.001ms") p:unlock(0)
return scenario {
  nodes = 3, links = { latency = "1ms" },
  run = mutex.coordinator { lease = "20ms", request_timeout = "40ms" },
  workload = lock_clients { clients = { 1, 2 }, hold = "4ms", entries = 1 },
  expect = { mutual_exclusion = "holds", fencing_safe = "any" },
}
