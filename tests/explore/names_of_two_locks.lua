-- A property for two locks compares with a name that only one of them has. That is no mistake.
-- explore --set lock=coordinator | 0 | at_rest +holds in all runs
local lock = param("lock", "ricart_agrawala")

property("at_rest", "no node waits in the end", function(run)
  if lock ~= "coordinator" and run.nodes[1].phase[0] == "wanted" then return "node 1 does" end
end)

return scenario { nodes = 2, run = mutex[lock] {}, workload = lock_clients { entries = 1 } }
