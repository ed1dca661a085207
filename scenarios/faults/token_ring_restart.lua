-- What happens if a node of the ring restarts without its memory?
--
-- Nothing bad, if it neither has the token nor misses it while it is down. A node only needs to
-- remember whether its client waits. Node 3 is down for 2 ms while the token is at node 1.

return scenario {
  nodes = 4,
  run = mutex.token_ring {},
  links = { latency = "1ms" },
  workload = lock_clients { think = "10ms", hold = "5ms", entries = 5 },
  faults = {
    when({ indication = "GRANTED", node = 1 }, nth(2), crash(3, { lasts = "2ms" })),
  },
  expect = { mutual_exclusion = "holds", single_token = "holds", every_request_granted = "holds" },
}
