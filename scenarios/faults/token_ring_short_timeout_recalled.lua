-- Is the lock still safe if a timeout is shorter than a round of the token?
--
-- Yes, if the node recalls the old token before it creates a new one. As in
-- token_ring_short_timeout.lua, the timeout expires again and again. Each time the token continues
-- from node 0, and only one node at a time holds the resource. It is not fair, however: with a
-- still shorter timeout, the last node is served only when the others have no requests left.

return scenario {
  nodes = 4,
  run = mutex.token_ring { acknowledge = "4ms", regenerate = "12ms", recall = true },
  links = { latency = "1ms" },
  workload = lock_clients { think = 0, hold = "5ms", entries = 5 },
  expect = { mutual_exclusion = "holds", single_token = "holds", every_request_granted = "holds" },
}
