-- Does Raft keep its promises if disks fail or are slow, and crashes lose unsynced writes?
local function often(action) return every(exponential("100ms"), action, { until_ = "1s" }) end

return scenario {
  nodes = param("nodes", 3),
  run = memory.replicated {
    log = log.raft {
      timeout = "30ms", spread = "30ms", heartbeat = "10ms", repeat_every = "50ms", capacity = 500,
    },
  },
  links = { latency = exponential("1ms") },
  workload = memory_clients { think = exponential("5ms"), accesses = 60, writes = "50%" },
  faults = {
    often(crash(random_node(), { stable = "unsynced lost", lasts = "2ms" })),
    often(crash(random_node(),
      { stable = "unsynced lost", lasts = "2ms", after_sends = 1, immediately = true })),
    often(disk(random_node(), { full = true, lasts = "50ms" })),
    often(disk(random_node(), { fails = "50%", slow = "1ms", lasts = "100ms" })),
  },
  settle = "4s",
  expect = { one_leader_per_term = "holds", uniform_agreement = "holds", validity = "holds" },
}
