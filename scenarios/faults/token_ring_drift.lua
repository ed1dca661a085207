-- What does a fast clock do to a timeout?
--
-- It makes the timeout too short. If all nodes enter, node 0 waits 19 ms for the token, and its
-- timeout is 25 ms. But from 100 ms on, its clock is 50% too fast, so the timeout expires after
-- 18 ms, before node 3 has released the resource. Node 0 creates a new token and enters, too.

return scenario {
  nodes = 4,
  run = mutex.token_ring { regenerate = "25ms" },
  links = { latency = "1ms" },
  workload = lock_clients { think = 0, hold = "5ms", entries = 20 },
  faults = { at("100ms", set_drift(0, "50%")) },
  expect = { fencing_safe = "violated", mutual_exclusion = "violated", single_token = "violated" },
}
