-- What does it save if each node manages some of the pages?
--
-- No messages: one in eight faults happens at the manager of the page, as with a single manager.
-- But no node is a bottleneck.

return scenario {
  nodes = 8, objects = 16,
  run = memory.improved_manager { distributed = true },
  links = { latency = uniform("800us", "1200us"), fifo = true },
  workload = memory_clients {
    think = exponential("5ms"), accesses = 300,
    writes = param("writes", "10%", "ratio of writes among the accesses"),
  },
  expect = { every_access_completed = "holds", sequentially_consistent = "holds" },
}
