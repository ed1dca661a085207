-- Is the request granted, if the scenario does not say how long that may take?
return scenario {
  nodes = 1,
  run = mutex[param("algorithm", "coordinator")] {},
  workload = lock_clients { entries = 1 },
  expect = { every_request_granted = "holds" },
}
