-- The coordinator crashes while a client holds the resource and others wait. Can the lock continue?
--
-- Yes, with an election. Node 3 crashes after it has granted the resource to node 0. The other
-- clients repeat their requests without success and then start an election, which node 2 wins. Node
-- 2 asks all nodes, and from their answers it knows the holder and the queue. Node 3 does not
-- answer. Each HOLD starts the timeout of 60 ms again, so only at 283 ms does node 2 treat node 3
-- as crashed.

return scenario {
  nodes = 4,
  run = mutex.coordinator {
    request_timeout = "20ms", alive_timeout = "60ms", epochs = true,
    election = election.bully { timeout = "10ms" },
  },
  links = { latency = "1ms" },
  workload = lock_clients { clients = { 0, 1, 2 }, think = "10ms", hold = "200ms", entries = 2 },
  faults = { when("GRANT", nth(1), crash(coordinator())) },
  expect = { mutual_exclusion = "holds", every_request_granted = "holds" },
}
