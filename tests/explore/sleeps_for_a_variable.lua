-- A run ends, because the second process sets the variable. A search cannot follow that.
-- explore | 2 | must read a word of p:attach\(\), not a variable of Lua; each node has its own
local done = false
return scenario {
  nodes = 1, run = channel.shared_memory {}, processes = {
    process(0, function(p) while not done do p:sleep("1ms") end end),
    process(0, function(p) p:sleep("5s") done = true end),
  },
}
