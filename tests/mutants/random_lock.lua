-- Is the same bug found by random runs? As many nodes and entries as in small_lock.lua.
local property = param("property", "mutual_exclusion")
local expected = { mutual_exclusion = "any", every_request_granted = "any" }
expected[property] = "holds"

return scenario {
  nodes    = 3,
  run      = mutex[param("algorithm", "coordinator")] {},
  links    = { latency = exponential("2ms") },
  workload = lock_clients {
    think = exponential("5ms"), hold = "2ms", entries = property == "bounded_bypass" and 3 or 2,
  },
  expect   = expected,
  settle   = "10s",
}
