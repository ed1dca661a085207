-- Can Ricart and Agrawala's algorithm continue after a partition?
--
-- Yes, if nodes repeat their requests. No request that is made during the partition is granted
-- before it has healed. Then each node that still needs a REPLY repeats its REQUEST, and all can
-- enter. The partition is the same as in ricart_agrawala_partition.lua.

return scenario {
  nodes = 5,
  run = mutex.ricart_agrawala { request_timeout = "20ms" },
  links = { latency = exponential("1ms") },
  workload = lock_clients { think = exponential("20ms"), hold = "2ms", entries = 50 },
  faults = { at("200ms", partition({ 0, 1 }, { 2, 3, 4 }, { lasts = "300ms" })) },
  expect = { mutual_exclusion = "holds", every_request_granted = "holds" },
}
