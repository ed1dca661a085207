-- The first lost REQUEST is that of node 0, which the others then pass.
return scenario {
  nodes = 4, run = mutex.naimi_trehel {},
  workload = lock_clients { think = "10ms", hold = "5ms", entries = 8 },
  faults = {
    drop("REQUEST", nth(1), { from = 1, since = "50ms" }),
    drop("REQUEST", nth(1), { from = 2, since = "75ms" }),
  },
  expect = { bounded_bypass = "holds", every_request_granted = "any" },
}
