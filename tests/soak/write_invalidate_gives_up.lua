-- Does the manager of shared pages give up only on readers that are down?
--
-- The timeouts are as short as the algorithm allows. Nodes crash and recover during
-- invalidations, also while they send. Nothing is lost, and each live node answers in time.

local some = function(list) return list[math.random(#list)] end
local down = uniform("100us", some { "5ms", "30ms" })

return scenario {
  nodes = math.random(3, 5),
  objects = math.random(1, 2),
  run = memory.write_invalidate {
    retransmit = "4100us", give_up_after = math.random(1, 3), durable = true,
  },
  links = { latency = uniform("100us", "2ms") },
  workload = memory_clients {
    think = exponential(some { "1ms", "10ms" }), accesses = 20, writes = some { "20%", "50%" },
  },
  faults = {
    every(exponential(some { "5ms", "20ms" }), crash(random_node(), { lasts = down }),
      { until_ = "300ms" }),
    every(exponential("20ms"),
      crash(random_node(), { after_sends = math.random(0, 2), lasts = down }),
      { until_ = "300ms" }),
  },
}
