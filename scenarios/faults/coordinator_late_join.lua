-- The highest node joins late. Who is the coordinator then?
--
-- The highest node. At first node 3 does not exist, and the others elect node 2. Node 3 joins at
-- 300 ms, declares itself leader and asks all nodes in a new epoch, while node 2 holds the
-- resource. Node 2 receives the message COORDINATOR, accepts node 3 as the leader and stops
-- coordinating.

return scenario {
  nodes = 4,
  late = { 3 },
  run = mutex.coordinator {
    request_timeout = "20ms", alive_timeout = "60ms", epochs = true, fencing = true,
    election = election.bully { timeout = "10ms" },
  },
  links = { latency = "1ms" },
  workload = lock_clients { think = "10ms", hold = "40ms", entries = 4 },
  faults = { at("300ms", join(3)) },
  expect = { mutual_exclusion = "holds", every_request_granted = "holds", fencing_safe = "holds" },
}
