-- Why do nodes 1 and 2 both hold the resource?
--
-- The coordinator has forgotten its holder in a crash. The copy of the GRANT is not the cause.

return scenario {
  nodes = 3,
  run = mutex.coordinator { coordinator = 0 },
  links = { latency = "2ms" },
  workload = lock_clients { clients = { 1, 2 }, think = "10ms", hold = "20ms", entries = 1 },
  faults = {
    duplicate("GRANT", nth(1), "5ms"), delay("REQUEST", nth(1), "14ms", { from = 2 }),
    at("15ms", crash(0, { lasts = "1ms" })),
  },
  expect = { mutual_exclusion = "violated" },
}
