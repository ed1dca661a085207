-- Two UPDATEs are late. Only that to node 2 lets a node read an old value.
return scenario {
  nodes = 4, run = memory.write_update { sequencer = true }, links = { latency = "1ms" },
  workload = programs {
    [1] = { write(0, 1) },
    [2] = { wait("8ms"), read(0) },
    [3] = { wait("3ms"), write(0, 2), wait("5ms"), read(0) },
  },
  faults = {
    delay("UPDATE", nth(2), "20ms", { to = 2 }),
    delay("UPDATE", nth(1), "20ms", { to = 1 }),
  },
}
