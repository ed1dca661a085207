-- What must a node remember after a crash?
--
-- For mutual exclusion, only its logical clock. Node 1 crashes as in 49_a_lost_clock.lua, but it
-- writes its clock to stable storage before each message. After the recovery it requests with
-- timestamp 3, so it waits until node 0 has released the resource. A node that crashes while it
-- defers a REPLY forgets to send it; then the others must repeat their requests
-- (`request_timeout`).

return scenario {
  nodes = 3,
  run = mutex.ricart_agrawala { stable_clock = true },
  links = { latency = "1ms" },
  workload = lock_clients { think = "5ms", hold = "10ms", entries = 2 },
  faults = { at("30ms", crash(1, { lasts = "1ms" })) },
  expect = { mutual_exclusion = "holds", every_request_granted = "holds" },
}
