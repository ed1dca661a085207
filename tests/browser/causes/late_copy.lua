-- The copy of ASK_READ blocks object 1. That of ASK_WRITE is harmless, and comes much later.
return scenario {
  nodes = 4, objects = 2, run = memory.write_invalidate {},
  workload = programs {
    [0] = { wait("45ms"), write(1, 9) },
    [1] = { wait("20ms"), read(1) },
    [2] = { read(1), wait("50ms"), write(0, 7) },
    [3] = { wait("500us"), write(1, 5) },
  },
  faults = {
    duplicate("ASK_READ", nth(1), "100us"), duplicate("ASK_WRITE", nth(1), "100us", { from = 2 }),
  },
}
