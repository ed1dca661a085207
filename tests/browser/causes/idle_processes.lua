-- The clients of the workload are in a deadlock. The processes have no part in it.
return scenario { nodes = 3, resources = 2, run = mutex.coordinator {},
  workload = lock_clients { clients = {1, 2}, together = 2, pick = "random",
                            hold = "5ms", entries = 20 },
  processes = { process(1, { name = "printer" }, function(p) p:note("hello") end),
                process(2, { name = "observer" }, function(p) p:note("hello") end) } }
