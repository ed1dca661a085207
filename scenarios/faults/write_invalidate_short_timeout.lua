-- The manager treats a reader as crashed, but it is only slow. What happens?
--
-- The reader reads an old value. Every message from the manager to node 2 takes 60 ms. After two
-- attempts, 20 ms, the manager treats its copy as lost, and node 3 writes. Node 2 still reads its
-- old copy.

return scenario {
  nodes = 4, objects = 1,
  run = memory.write_invalidate { manager = 0, retransmit = "10ms", give_up_after = 2 },
  links = { latency = "1ms", link(0, 2, { latency = "60ms" }) },
  workload = programs {
    [1] = { write(0, 1) },
    [2] = { wait("10ms"), read(0), wait("50ms"), read(0) },
    [3] = { wait("30ms"), write(0, 2) },
  },
  expect = { single_writer_or_readers = "violated", linearizable = "violated" },
}
