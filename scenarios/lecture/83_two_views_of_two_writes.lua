-- If all nodes acknowledge each write, do all see two writes in the same order?
--
-- No. Nodes 1 and 2 write different objects at the same time, and each write waits for all
-- acknowledgements. Node 3 receives the first UPDATE early and the second late; for node 4 it is
-- the other way round. Neither write has ended, but some nodes can already read the new values.
-- With a sequencer (--set sequencer=true) all nodes see the same order. This test is known as IRIW:
-- independent reads of independent writes.

local sequencer = param("sequencer", false, "one node determines the order of all writes")

return scenario {
  nodes = 5, objects = 2,
  run = memory.write_update { acknowledge = true, sequencer = sequencer, at = 0 },
  links = { latency = "1ms", fifo = true },
  workload = programs {
    [1] = { write(0, 1) },
    [2] = { write(1, 1) },
    [3] = { wait("10ms"), read(0), read(1) },
    [4] = { wait("10ms"), read(1), read(0) },
  },
  faults = {
    delay({ sent = "UPDATE", to = 4 }, nth(1), "20ms"),
    delay({ sent = "UPDATE", to = 3 }, nth(2), "20ms"),
  },
  expect = { sequentially_consistent = sequencer and "holds" or "violated", coherent = "holds" },
}
