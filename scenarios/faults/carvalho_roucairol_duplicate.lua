-- Permissions stay valid. What does a duplicated permission do?
--
-- It breaks mutual exclusion. The second copy arrives 8 ms late. Meanwhile node 0 has returned the
-- permission and requested it again. It takes the copy for the answer and enters, while node 1
-- holds the resource.

return scenario {
  nodes = 2,
  run = mutex.carvalho_roucairol {},
  links = { latency = "1ms" },
  workload = lock_clients { think = 0, hold = "5ms", entries = 5 },
  faults = { duplicate("REPLY", nth(1)), delay("REPLY", nth(1), "8ms") },
  expect = { mutual_exclusion = "violated" },
}
