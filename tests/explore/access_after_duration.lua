-- A client that thinks until `duration` does not make all its accesses.
-- explore | 1 | all_read +violated
property("all_read", "each client reads twice", function(run)
  if #run.READ < 4 then return "only " .. #run.READ .. " reads" end
end)

return scenario {
  nodes = 2, run = memory.write_update {}, duration = "1s",
  workload = memory_clients { accesses = 2, writes = "0%", think = exponential("20ms") },
}
