-- Which shared memory is best for ten cloud regions?
--
-- The node in each region reads and writes ten variables, each in its own page, one access after
-- the other. The accesses are the same for every memory; choose one with --set
-- algorithm=write_update, for example. More accesses are writes with --set writes=50%. Write-update
-- also has a sequencer (--set sequencer=true).

local algorithm = param("algorithm", "write_invalidate", "a memory that needs no other module")
local options = {}

if algorithm == "write_update" then
  options.sequencer = param("sequencer", false, "node 0 determines the order of all writes")
end

return scenario {
  nodes = 10,
  objects = 10,
  run = memory[algorithm](options),
  links = { matrix = matrix("data/cloud_regions_rtt_ms.csv", { unit = "ms", half = true }) },
  workload = memory_clients {
    think = exponential("1s"), accesses = param("accesses", 100, "accesses per client"),
    writes = param("writes", "5%", "ratio of writes among the accesses"), pick = "random",
  },
}
