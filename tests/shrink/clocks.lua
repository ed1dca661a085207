-- Does a ring replace a token that is not lost, because clocks run at different rates?
return scenario {
  nodes    = 5,
  run      = mutex.token_ring { regenerate = "30ms" },
  links    = { latency = uniform("1ms", "2ms") },
  workload = lock_clients { think = exponential("5ms"), hold = "5ms", entries = 10 },
  faults   = {
    every(exponential("20ms"), set_drift(random_node(), "50%"), step_clock(random_node(), "30ms"),
      { until_ = "2s" }),
  },
  events   = 1000000,
}
