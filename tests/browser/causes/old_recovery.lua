-- The leader restarts long before the partition, which alone causes the violation.
return scenario {
  nodes = 3, run = election.bully { timeout = "10ms" }, duration = "60s",
  faults = {
    at("5ms", crash(2, { lasts = "1ms" })),
    at("50s", partition({ 0 }, { 1, 2 })), at("51s", elect(0)),
  },
}
