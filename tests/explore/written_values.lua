-- The clients of a memory write the same values as in a run: reads do not count.
-- explore | 0 | as_in_a_run +holds in all runs
-- explore --set writes=100% | 0 | as_in_a_run +holds in all runs
-- explore --set most=2 | 1 | as_in_a_run +violated
local most = param("most", 3)
property("as_in_a_run", "the value names the node and the write", function(run)
  for i, e in ipairs(run.WRITE) do
    if e.value ~= 2000000000 + i or i > most then return "it is " .. e.value, e end
  end
  if #run.READ + #run.WRITE ~= 3 then return "there are not three accesses" end
end)
return scenario { nodes = 2, resources = 2, run = memory.write_invalidate {},
  workload = memory_clients { clients = { 1 }, accesses = 3, pick = "random",
                              writes = param("writes", "50%") } }
