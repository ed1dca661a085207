-- If node i waits i + 1 times as long for a lost token, can two nodes create one together?
--
-- Yes, if one of them has restarted. The first TOKEN is lost. Node 0 would create a new one at
-- 40 ms, long before node 1. But it crashes, and when it returns, it begins to wait again. At 79 ms
-- it creates a token and enters. At 80 ms node 1 does the same. `dasim explore` finds such a run
-- with --faults "loss 1, restart 1".

return scenario {
  nodes = 3,
  run = mutex.token_ring { acknowledge = "5ms", regenerate = "40ms" },
  links = { latency = "1ms" },
  workload = lock_clients { think = 0, hold = "2ms", entries = 1 },
  faults = { drop("TOKEN", nth(1)), at("5ms", crash(0, { lasts = "34ms" })) },
  expect = { mutual_exclusion = "violated", single_token = "violated" },
}
