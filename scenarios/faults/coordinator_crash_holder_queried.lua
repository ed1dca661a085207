-- How does the coordinator find out that the holder has crashed?
--
-- It sends a QUERY to the holder when another client repeats its request. A crashed holder does not
-- answer. At the first repeated request after 50 ms, the coordinator grants the resource again.

return scenario {
  nodes = 4,
  run = mutex.coordinator { coordinator = 0, request_timeout = "20ms", alive_timeout = "50ms" },
  links = { latency = "1ms" },
  workload = lock_clients { clients = { 1, 2, 3 }, think = "10ms", hold = "5ms", entries = 2 },
  faults = { when("GRANT", nth(1), crash(receiver())) },
  expect = { mutual_exclusion = "holds", every_request_granted = "holds" },
}
