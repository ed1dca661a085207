-- What must a node remember after a crash?
--
-- For mutual exclusion, only its logical clock. The crash is the same as in
-- ricart_agrawala_restart.lua. But the new request of node 1 has a higher timestamp than all
-- requests that it has agreed to, so it waits for node 0. A node that crashes while it defers a
-- REPLY forgets to send it; then the others must repeat their requests (`request_timeout`).

return scenario {
  nodes = 3,
  run = mutex.ricart_agrawala { stable_clock = true },
  links = { latency = "1ms" },
  workload = lock_clients { think = "10ms", hold = "20ms", entries = 2 },
  faults = { at("55ms", crash(1, { lasts = "2ms" })) },
  expect = { mutual_exclusion = "holds", every_request_granted = "holds" },
}
