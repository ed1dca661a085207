-- Does the coordinator lock keep its promises if nodes crash and recover during takeovers?
--
-- `request_timeout` can be shorter than a round trip, so that clients call needless elections.
-- They can hold the resource for a whole lease. At the end, one node crashes and stays down.

local some = function(list) return list[math.random(#list)] end
local lease = some { 15, 40, 200 } * ms

return scenario {
  nodes = math.random(3, 4),
  run = mutex.coordinator {
    request_timeout = some { "1ms", "5ms" }, lease = lease, fencing = true, epochs = true,
    election = some {
      election.bully { timeout = "5ms", patience = "12ms" },
      election.bully { timeout = "5ms", terms = true, patience = "12ms", contest = true },
    },
  },
  links = { latency = uniform("100us", "2ms") },
  workload = lock_clients {
    think = exponential(some { "2ms", "50ms" }), hold = exponential("10ms"),
  },
  faults = {
    every(exponential(some { "5ms", "30ms" }),
      crash(random_node(), { lasts = uniform("100us", some { "8ms", "40ms" }) }),
      { until_ = "150ms" }),
    at("200ms", crash(random_node())),
  },
  expect = { fencing_safe = "holds" },
  duration = "250ms",
}
