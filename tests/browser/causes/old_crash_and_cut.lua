-- Which fault lets two nodes in?
return scenario {
  nodes = 3, run = mutex.coordinator { request_timeout = "10ms", alive_timeout = "5ms" },
  workload = lock_clients { clients = { 1, 2 }, entries = 2,
    except = { [1] = { start = "1s", think = "10ms", hold = "50ms" },
               [2] = { think = "510ms", hold = "1ms" } } },
  faults = {
    at("515ms", crash(2, { lasts = "1ms" })),     -- harmless
    at("1015ms", cut(1, 0, { lasts = "100ms" })), -- the cause
  },
}
