-- Do all nodes see two writes to the same object in the same order?
--
-- Only if the memory is coherent, and write-update is not. Nodes 1 and 2 write 1 and 2 at the same
-- time. Node 3 reads 1 and then 2; node 4 reads 2 and then 1. With a sequencer (--set
-- sequencer=true) both see the same order.

local sequencer = param("sequencer", false, "one node determines the order of all writes")

return scenario {
  nodes = 5, objects = 1,
  run = memory.write_update { sequencer = sequencer, at = 0 },
  links = { latency = "1ms", fifo = true },
  workload = programs {
    [1] = { write(0, 1) },
    [2] = { write(0, 2) },
    [3] = { wait("10ms"), read(0), wait("20ms"), read(0) },
    [4] = { wait("10ms"), read(0), wait("20ms"), read(0) },
  },
  faults = {
    delay({ sent = "UPDATE", to = 4 }, nth(1), "20ms"),
    delay({ sent = "UPDATE", to = 3 }, nth(2), "20ms"),
  },
  expect = { coherent = sequencer and "holds" or "violated",
             sequentially_consistent = sequencer and "holds" or "violated" },
}
