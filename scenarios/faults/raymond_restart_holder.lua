-- What happens if another holder of the token restarts without its memory?
--
-- The token is lost. Node 1 has forgotten that it had the token and assumes that it is at its
-- parent. The parent assumes that it is at node 1. Each requests it from the other and waits
-- forever.

return scenario {
  nodes = 4,
  run = mutex.raymond {},
  links = { latency = "1ms" },
  workload = lock_clients { think = "10ms", hold = "5ms", entries = 5 },
  faults = {
    when({ indication = "GRANTED", node = 1 }, nth(1), crash(token_holder(), { lasts = "1ms" })),
  },
  expect = {
    mutual_exclusion = "holds", single_token = "holds", every_request_granted = "violated",
  },
}
