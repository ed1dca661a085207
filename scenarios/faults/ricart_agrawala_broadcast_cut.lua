-- A node crashes while it sends its request to all others. What happens?
--
-- Each node that requests later waits forever. Node 0 crashes after two of its four REQUESTs. Nodes
-- 1 and 2 receive them, nodes 3 and 4 do not. But all need a REPLY from node 0.

return scenario {
  nodes = 5,
  run = mutex.ricart_agrawala {},
  links = { latency = "1ms" },
  workload = lock_clients { think = exponential("20ms"), hold = "2ms", entries = 5 },
  faults = { at("1ms", crash(0, { after_sends = 2 })) },
  expect = { mutual_exclusion = "holds", every_request_granted = "violated" },
}
