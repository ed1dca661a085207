-- The token moves along the edges of a tree. Is it enough if the token is never lost?
--
-- No. Here the first REQUEST of node 2 is lost. A node that has requested the token does not
-- request it again, so it waits forever. All nodes whose requests go through it also wait; the
-- others continue.

return scenario {
  nodes = 7,
  run = mutex.raymond {},
  links = { latency = "1ms" },
  workload = lock_clients { think = "10ms", hold = "5ms", entries = 2 },
  faults = { drop({ sent = "REQUEST", from = 2, to = 0 }, nth(1)) },
  expect = {
    mutual_exclusion = "holds", single_token = "holds", every_request_granted = "violated",
  },
}
