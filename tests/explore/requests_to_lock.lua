-- The result says why it has no verdict for a lock that only request() uses.
-- explore | 3 | checks a lock only for `lock_clients` or processes
return scenario { nodes = 2, run = mutex.coordinator {}, duration = "1s",
  faults = { at("1ms", request(1, "ACQUIRE")) } }
