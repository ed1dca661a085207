-- A request arrives at a node that has just sent the page to a new owner. What happens?
--
-- The node forwards the request. The manager asks node 1 to send a copy to node 2 and then to send
-- the page to node 3, but the first message is late. Node 1 no longer has the page, so it forwards
-- the request to node 3, the new owner. If the page went on from writer to writer, the request
-- could follow it for ever.

return scenario {
  nodes = 4, objects = 1,
  run = memory.improved_manager { manager = 0 },
  links = { latency = "1ms" },
  workload = programs {
    [1] = { write(0, 1) },
    [2] = { wait("10ms"), read(0) },
    [3] = { wait("12ms"), write(0, 3) },
  },
  faults = { delay("SEND_COPY", nth(1), "20ms", { to = 1 }) },
  expect = { every_access_completed = "holds", linearizable = "holds" },
}
