-- Does a ring replace a token that is not lost, because clocks run at different rates?
return scenario {
  nodes    = 5,
  run      = mutex.token_ring { regenerate = "40ms" },
  links    = { latency = uniform("1ms", "2ms") },
  clocks   = { monotonic = false },
  workload = lock_clients { think = exponential("5ms"), hold = "5ms", entries = 10 },
  faults   = {
    every(exponential("100ms"), set_drift(random_node(), "50%"), step_clock(random_node(), "30ms"),
      { until_ = "2s" }),
  },
  events   = 1000000,
}
