-- The token is lost. Does a long timeout bring back exactly one?
--
-- No. Nodes 1 and 2 request the token at 10 ms, and the TOKEN for node 1 is lost. Both have then
-- waited equally long: at 60 ms each of them creates a token and enters. `dasim explore` with
-- --faults "loss 1" finds this run for each value of `regenerate` that was tried.

return scenario {
  nodes = 3,
  run = mutex.suzuki_kasami { regenerate = "50ms" },
  links = { latency = "1ms" },
  workload = lock_clients { clients = { 1, 2 }, think = "10ms", hold = "2ms", entries = 1 },
  faults = { drop("TOKEN", nth(1)) },
  expect = { mutual_exclusion = "violated", single_token = "violated" },
}
