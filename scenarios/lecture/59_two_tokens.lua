-- Can nodes detect a lost token without a clock?
--
-- Yes, with a second token, PONG. Links keep the order of messages, so PONG can pass the TOKEN only
-- at a node, and then the numbers of both change. If a node sees PONG twice with the same number
-- and no TOKEN in between, the TOKEN is lost. Here the TOKEN to node 1 is lost at 12 ms. PONG
-- arrives there at 13 ms, and node 1 creates a new TOKEN.

return scenario {
  nodes = 4,
  run = mutex.two_tokens {},
  links = { latency = "1ms", fifo = true },
  workload = lock_clients { think = "20ms", hold = "5ms", entries = 1 },
  faults = { drop("TOKEN", nth(13)) },
  expect = { mutual_exclusion = "holds", single_token = "holds", every_request_granted = "holds" },
}
