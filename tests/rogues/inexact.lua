-- What does a rogue do if dasim computes with floating-point numbers between its handlers?
local share = 1
on("timer", function() share = share / 3 + 1.1 end)
return scenario {
  nodes = 3,
  run = mutex[param("algorithm", "coordinator")] {},
  workload = lock_clients { think = "1ms", hold = "1ms", entries = 2 },
}
