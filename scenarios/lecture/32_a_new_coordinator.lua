-- How does another node replace a crashed coordinator?
--
-- Node 3 crashes after it has granted the resource to node 0. Nodes 1 and 2 repeat their requests
-- without success, and then they elect node 2. The new coordinator does not know the holder or the
-- queue, so it sends a QUERY to all nodes. Node 0 answers HOLD and node 1 answers REQUEST. Node 3
-- does not answer. Each HOLD starts the timeout of 20 ms again, so only at 90 ms does node 2 treat
-- node 3 as crashed and continue with the queue.

return scenario {
  nodes = 4,
  run = mutex.coordinator {
    request_timeout = "10ms", alive_timeout = "20ms", epochs = true,
    election = election.bully { timeout = "5ms" },
  },
  links = { latency = "1ms" },
  workload = lock_clients { clients = { 0, 1, 2 }, think = "10ms", hold = "50ms", entries = 1 },
  faults = { when("GRANT", nth(1), crash(coordinator())) },
  expect = { mutual_exclusion = "holds", every_request_granted = "holds" },
  settle = "100ms",
}
