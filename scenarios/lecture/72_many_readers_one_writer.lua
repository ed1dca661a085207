-- May several nodes read a page at the same time? And may another node write it meanwhile?
--
-- Several may read. Nodes 1, 2 and 3 get a copy, one after the other, and read it again without any
-- message. But a writer must be alone. When node 0 writes at 30 ms, it first invalidates the three
-- copies: 6 messages. From 52 ms on the readers have read faults again and read the new value.

return scenario {
  nodes = 4,
  run = memory.write_invalidate { manager = 0 },
  links = { latency = "1ms" },
  workload = programs {
    [0] = { wait("30ms"), write(0, 7) },
    [1] = { read(0), read(0), wait("50ms"), read(0) },
    [2] = { read(0), read(0), wait("50ms"), read(0) },
    [3] = { read(0), read(0), wait("50ms"), read(0) },
  },
  expect = { single_writer_or_readers = "holds", every_access_completed = "holds" },
}
