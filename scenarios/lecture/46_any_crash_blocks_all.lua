-- All nodes must agree. Who can enter after one node has crashed?
--
-- Only the nodes that already have its REPLY. Node 3 has never requested the resource, and it
-- crashes at 18 ms. Nodes 1 and 2 still enter once. For each later request one REPLY is missing, so
-- nodes 0, 1 and 2 wait forever. Instead of one point of failure there are n.

return scenario {
  nodes = 4,
  run = mutex.ricart_agrawala {},
  links = { latency = "1ms" },
  workload = lock_clients { clients = { 0, 1, 2 }, think = "10ms", hold = "5ms", entries = 2 },
  faults = { at("18ms", crash(3)) },
  expect = { mutual_exclusion = "holds", every_request_granted = "violated" },
}
