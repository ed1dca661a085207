-- A run ends, because the second process sets the variable. A search cannot follow that.
-- explore | 2 | it must read a word of p:attach\(\), not a variable of Lua
local done = false
return scenario {
  nodes = 1, run = channel.shared_memory {}, processes = {
    process(0, function(p) while not done do p:sleep("1ms") end end),
    process(0, function(p) p:sleep("5s") done = true end),
  },
}
