-- Can nodes detect a lost token without a clock?
--
-- Yes, with Misra's two tokens, whose numbers change when they meet. If a node receives PONG twice
-- in a row with the same number, TOKEN is lost. In the same way TOKEN detects the loss of PONG. The
-- node then creates the missing token. There is no timeout that could be too short.

return scenario {
  nodes = 4,
  run = mutex.two_tokens {},
  links = { latency = exponential("3ms"), fifo = true },
  workload = lock_clients { think = exponential("10ms"), hold = "5ms", entries = 20 },
  faults = { drop("TOKEN", nth(20)), drop("PONG", nth(80)), drop("TOKEN", nth(70)) },
  expect = { mutual_exclusion = "holds", single_token = "holds", every_request_granted = "holds" },
}
