-- A process ends while it holds the resource. Its lease expires nevertheless.
-- explore | 0 | mutual_exclusion +holds
return scenario {
  nodes = 3, run = mutex.coordinator { lease = "20ms", request_timeout = "10ms" }, preempt = false,
  processes = {
    process(1, function(p) p:lock(0) end),
    process(2, function(p) p:sleep("2ms") p:lock(0) p:unlock(0) end),
  },
}
