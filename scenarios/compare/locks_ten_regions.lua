-- Which lock is best for clients in ten cloud regions?
--
-- There is one node in each region, and the delay between two regions is half of the measured
-- round-trip time. The load is the same for every lock; choose one with --set algorithm=lamport,
-- for example. With --set think=1ms the clients request again almost immediately, so the lock is
-- never free.

return scenario {
  nodes = 10,
  run = mutex[param("algorithm", "coordinator", "a lock that needs no other module")] {},
  links = { matrix = matrix("data/cloud_regions_rtt_ms.csv", { unit = "ms", half = true }) },
  workload = lock_clients {
    think = exponential(param("think", "10s", "mean time between two entries of a client")),
    hold = param("hold", "20ms", "time that a client holds the lock"),
    entries = param("entries", 200, "entries per client"),
  },
}
