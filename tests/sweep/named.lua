-- Which properties does a sweep judge? A slow link lets the other nodes overtake node 1.
return scenario {
  nodes = 3,
  run = mutex.coordinator {},
  links = { latency = exponential("1ms"), link(1, 0, { latency = "100ms" }) },
  workload = lock_clients { think = "1ms", hold = "1ms", entries = 10 },
  expect = { bounded_bypass = "any" },
}
