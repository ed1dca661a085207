-- A search gives the same remarks as a run: about a kill of nobody, and about a call that fails.
-- explore | 0 | no process has this name now; did you mean 'opener'
-- explore --set count=20 | 2 | failed with EMFILE
local count = param("count", 1)

return scenario {
  nodes = 1, run = channel.shared_memory {},
  processes = {
    process(0, { name = "opener" }, function(p)
      for _ = 1, count do p:post(p:semaphore("s", 0)) end
    end),
    process(0, function(p) p:kill("Opener") end),
  },
}
