-- Why does node 2 never get the resource?
--
-- Its REQUEST is lost. The copy of the GRANT for node 1 does no harm.

return scenario {
  nodes = 3,
  run = mutex.coordinator { coordinator = 0 },
  links = { latency = "2ms" },
  workload = lock_clients { clients = { 1, 2 }, think = "20ms", hold = "5ms", entries = 1 },
  faults = { drop("REQUEST", nth(1), { from = 2 }), duplicate("GRANT", nth(1), "15ms") },
  expect = { every_request_granted = "violated" },
}
