-- A clock is too fast. How can a node be sure that the token is lost?
--
-- It asks first. As in token_ring_drift.lua, the timeout of node 0 expires too early. But node 0
-- recalls the old token before it creates a new one. All nodes give up the old token, and node 3
-- does so after its client has released the resource. So a short timeout is safe. But the new
-- token starts at node 0: if each round takes longer than the timeout, the last nodes can starve.

return scenario {
  nodes = 4,
  run = mutex.token_ring { acknowledge = "4ms", regenerate = "25ms", recall = true },
  links = { latency = "1ms" },
  workload = lock_clients { think = 0, hold = "5ms", entries = 20 },
  faults = { at("100ms", set_drift(0, "50%")) },
  expect = { mutual_exclusion = "holds", single_token = "holds", every_request_granted = "holds" },
}
