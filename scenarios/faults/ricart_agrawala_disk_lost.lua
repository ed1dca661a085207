-- What can a node do if it has lost even its stable storage?
--
-- Nothing. It does not know which requests it has agreed to, so it neither requests nor replies.
-- The crash is the same as in ricart_agrawala_restart.lua, but it also destroys the stable storage.
-- So every request that still needs its reply waits forever, and mutual exclusion holds.

return scenario {
  nodes = 3,
  run = mutex.ricart_agrawala { stable_clock = true },
  links = { latency = "1ms" },
  workload = lock_clients { think = "10ms", hold = "20ms", entries = 2 },
  faults = { at("55ms", crash(1, { lasts = "2ms", stable = "lost" })) },
  expect = { mutual_exclusion = "holds", every_request_granted = "violated" },
}
