-- How can a ring replace a lost token?
--
-- A node creates a new token if it has not seen the old one for longer than a round can take, here
-- 30 ms. Node 0 saw the token at 12 ms and creates a new one at 42 ms. The new token has a higher
-- epoch, so nodes that have seen it would reject the old one if it returned. Each node has a
-- different timeout; node 1 waits twice as long, so that it does not create a second token for the
-- same loss.

return scenario {
  nodes = 4,
  run = mutex.token_ring { regenerate = "30ms" },
  links = { latency = "1ms" },
  workload = lock_clients { think = "20ms", hold = "5ms", entries = 1 },
  faults = { drop("TOKEN", nth(13)) },
  expect = { mutual_exclusion = "holds", single_token = "holds", every_request_granted = "holds" },
}
