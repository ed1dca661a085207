-- Can the lock continue if one message of each kind is lost?
--
-- Yes, if clients repeat their requests. One REQUEST, one GRANT and one RELEASE are lost. A client
-- that waits repeats its request after 20 ms. This replaces a lost REQUEST, and the coordinator
-- sends a lost GRANT again. Here the next REQUEST of the old holder replaces its lost RELEASE.
-- Without one, the coordinator would ask the holder, which would answer with another RELEASE.

return scenario {
  nodes = 4,
  run = mutex.coordinator { coordinator = 0, request_timeout = "20ms" },
  links = { latency = "1ms" },
  workload = lock_clients { clients = { 1, 2, 3 }, think = "10ms", hold = "5ms", entries = 2 },
  faults = { drop("REQUEST", nth(1)), drop("GRANT", nth(1)), drop("RELEASE", nth(1)) },
  expect = { mutual_exclusion = "holds", every_request_granted = "holds" },
}
