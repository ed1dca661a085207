-- The coordinator counts its grants and uses the count as fencing token. Is this safe?
--
-- Not if it can forget the count. Node 1 holds the resource with token 1 and cannot answer. The
-- coordinator crashes, recovers without its memory and asks node 1. After over 50 ms of silence
-- it grants the resource to node 2, with token 1 again. The resource cannot distinguish the two.

return scenario {
  nodes = 3,
  run = mutex.coordinator {
    coordinator = 0, request_timeout = "20ms", alive_timeout = "50ms", fencing = true,
    epochs = false,
  },
  links = { latency = "1ms" },
  workload = lock_clients { clients = { 1, 2 }, think = "10ms", hold = "300ms", entries = 1 },
  faults = {
    when("GRANT", nth(1), crash(coordinator(), { lasts = "2ms" })),
    when("GRANT", nth(1), cut(1, 0, { lasts = "400ms" })),
  },
  expect = { mutual_exclusion = "violated", fencing_safe = "violated" },
}
