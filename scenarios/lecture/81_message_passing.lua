-- A node writes data, then a flag. If I see the flag, do I also see the data?
--
-- Not always. Node 1 writes the data and then the flag. Node 2 reads the new flag but the old data,
-- because the first UPDATE is still in flight. If links keep the order of messages (--set
-- fifo=true), the UPDATE of the flag waits behind it, so node 2 does not see the flag yet.

local fifo = param("fifo", false, "messages arrive in the order in which they were sent")

return scenario {
  nodes = 3, objects = 2, -- the data is object 0, the flag is object 1
  run = memory.write_update {},
  links = { latency = "1ms", fifo = fifo },
  workload = programs {
    [1] = { write(0, 1), write(1, 1) },
    [2] = { wait("10ms"), read(1), read(0) },
  },
  faults = { delay("UPDATE", nth(1), "20ms", { to = 2 }) },
  expect = { sequentially_consistent = fifo and "holds" or "violated", coherent = "holds" },
}
