-- How does the cost of a lock grow with the number of clients?
--
-- Every message takes 1 ms. Each client requests again about 1 ms after its release, so some
-- clients always wait; with --set think=10s almost none does. `make figures` runs this scenario for
-- many numbers of nodes.

return scenario {
  nodes = param("nodes", 16, "number of nodes"),
  run = mutex[param("algorithm", "coordinator", "a lock that needs no other module")] {},
  links = { latency = "1ms" },
  workload = lock_clients {
    think = exponential(param("think", "1ms", "mean time between two entries of a client")),
    hold = param("hold", "1ms", "time that a client holds the lock"),
    entries = param("entries", 5, "entries per client"),
  },
}
