-- Both sides of a partition have a token. What protects the data?
--
-- Fencing tokens. As in token_ring_partition.lua, there is a holder on each side. But the two
-- tokens have different epochs, and the resource rejects the lower one. That can be the newer
-- token: at 169 ms node 0 creates one of epoch 10, but the other side already has epoch 14.

return scenario {
  nodes = 5,
  run = mutex.token_ring {
    acknowledge = "4ms", retries = 3, silence = "50ms", regenerate = "80ms", recall = true,
    fencing = true,
  },
  links = { latency = "1ms" },
  workload = lock_clients { think = "10ms", hold = "5ms", entries = 30 },
  faults = { at("100ms", partition({ 0, 1 }, { 2, 3, 4 }, { lasts = "500ms" })) },
  expect = {
    fencing_safe = "holds", mutual_exclusion = "violated", single_token = "violated",
    every_request_granted = "holds",
  },
}
