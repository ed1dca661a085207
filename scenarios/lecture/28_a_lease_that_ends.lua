-- How can the coordinator take the resource from a holder that it cannot reach?
--
-- It grants the resource only for a limited time, a lease. The holder stops by its own clock, so
-- the coordinator could go on without an answer. Node 1 requests at 10 ms, and its lease expires at
-- 30 ms. The GRANT arrives 15 ms late, so node 1 has not finished at 30 ms. It loses the resource
-- (LOST), stops its work and requests again.

return scenario {
  nodes = 3,
  late = { 2 },
  run = mutex.coordinator { coordinator = 0, request_timeout = "50ms", lease = "20ms" },
  links = { latency = "1ms" },
  workload = lock_clients { clients = { 1, 2 }, think = "10ms", hold = "10ms", entries = 1 },
  faults = { at("15ms", join(2)), delay("GRANT", nth(1), "15ms") },
  expect = { mutual_exclusion = "holds", every_request_granted = "holds" },
}
