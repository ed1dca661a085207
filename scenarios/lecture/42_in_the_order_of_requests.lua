-- Can the order of grants be fair without a coordinator?
--
-- Yes, with logical clocks. As in 23_arrival_is_not_happened_before.lua, node 1 requests resource 0
-- at 10 ms, but its two REQUESTs take 21 ms. Node 2 requests the same resource at 23 ms. Before
-- that it has received a message from node 1, so its timestamp is higher. Node 1 compares the
-- timestamps, defers its REPLY and enters first.

return scenario {
  nodes = 3,
  resources = 2,
  run = mutex.ricart_agrawala {},
  links = { latency = "1ms" },
  processes = {
    process(1, function(p) p:lock(1) p:sleep("20ms") p:unlock(1) end),
    process(1, function(p) p:sleep("10ms") p:lock(0) p:sleep("5ms") p:unlock(0) end),
    process(2, function(p) p:lock(1) p:unlock(1) p:lock(0) p:sleep("5ms") p:unlock(0) end),
  },
  faults = { delay("REQUEST", nth(3, 2), "20ms", { from = 1 }) },
  expect = { mutual_exclusion = "holds", granted_in_order = "holds" },
  preempt   = false,
}
