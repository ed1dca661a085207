-- Does the token ring stay exclusive if nodes crash and recover during its recalls?
--
-- The timeouts are so short that recalls follow each other, even without a crash. Then requests
-- need not be granted. But nothing is lost, and each live node answers within `acknowledge`.

local some = function(list) return list[math.random(#list)] end

return scenario {
  nodes = math.random(3, 4),
  run = mutex.token_ring {
    acknowledge = "4100us", retries = some { 1, 1, 2 }, regenerate = some { "1ms", "4ms", "20ms" },
    recall = true, fencing = true,
  },
  links = { latency = uniform("100us", "2ms") },
  workload = lock_clients {
    think = exponential(some { "200us", "5ms" }), hold = uniform("0ms", "8ms"),
  },
  faults = {
    every(exponential(some { "2ms", "6ms" }),
      crash(random_node(), { lasts = uniform("100us", some { "4ms", "20ms" }) })),
  },
  expect = { fencing_safe = "holds", every_request_granted = "any" },
  duration = "300ms", settle = "300ms",
}
