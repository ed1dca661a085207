-- All philosophers take the same forks, so the deadlock is missing.
-- explore | 0 | assigns the global variable left again
-- explore --entries 2 | 2 | --entries is for a `workload`
local list = {}
for i = 0, 1 do
  left, right = i, 1 - i
  list[i + 1] = process(0, function(p)
    local a, b = p:mutex("fork" .. left), p:mutex("fork" .. right)
    p:lock(a) p:lock(b) p:unlock(b) p:unlock(a)
  end)
end
return scenario { nodes = 1, run = channel.shared_memory {}, processes = list }
