-- The leader is so slow that it is suspected.
return scenario {
  nodes = 4, duration = "3s", links = { latency = "2ms" },
  expect = { one_leader_per_term = "holds" },
  run = election.bully { failure_detector = failure_detector.heartbeat {} },
  faults = { at("1s", slow(3, "60ms", { lasts = "1s" })) },
}
