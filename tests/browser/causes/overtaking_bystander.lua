-- Store buffering between nodes 0 and 2. The updates of node 1 overtake each other, without harm.
return scenario {
  nodes = 3, objects = 2, run = memory.write_update {}, links = { latency = "5ms" },
  workload = programs {
    [0] = { write(0, 1), read(1) },
    [1] = { write(1, 5), write(1, 6) },
    [2] = { write(1, 1), wait("7ms"), read(0) },
  },
  faults = {
    delay("UPDATE", nth(1), "100ms", { from = 0, to = 2 }),
    delay("UPDATE", nth(1), "1ms", { from = 1, to = 2 }),
  },
  expect = { sequentially_consistent = "violated" },
}
