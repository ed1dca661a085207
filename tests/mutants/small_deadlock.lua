-- Is a bug in a deadlock detector found among all runs of three nodes?
--
-- Node 1 waits for resource 2. Node 2 releases it, and then waits for node 1. The grant to node 1
-- can be slow, but there is never a cycle.
return scenario {
  nodes     = 3, resources = 3,
  run       = mutex[param("algorithm", "chandy_misra_haas")] {
    delay = "2ms", numbered = true, mutex = mutex.coordinator { coordinator = 0 },
  },
  links     = { latency = "1ms", fifo = true, link(0, 1, { latency = uniform("1ms", "6ms") }) },
  processes = {
    process(1, function(p) p:lock(1) p:lock(2) p:unlock(2) p:unlock(1) end),
    process(2, function(p) p:lock(2) p:sleep("6ms") p:unlock(2) p:lock(1) p:unlock(1) end),
  },
  preempt   = false,
  expect    = { no_phantom_deadlock = "holds", deadlock_detected = "any" },
}
