-- A property with a misspelt field is a mistake of the scenario, also if the clients never end.
-- explore | 2 | did you mean 'holder'
property("free", "nobody holds the lock", function(run)
  if run.nodes[0].holdr[0] ~= nobody then return "a node does" end
end)
return scenario { nodes = 2, run = mutex.coordinator {}, duration = "100ms",
  workload = lock_clients { think = "1ms", hold = "1ms" } }
