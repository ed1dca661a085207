-- With a word of p:attach() instead of the variable, each process would count for itself.
-- explore | 2 | only within a node: each node has its own words; between nodes, .* or property\(\)
local zeros = 0
local function side(mine, other) return function(p)
  p:write(mine, 1)
  if p:read(other) == 0 then zeros = zeros + 1; assert(zeros < 2, "both read 0") end
end end
return scenario { nodes = 3, objects = 2, run = memory.write_update {},
  processes = { process(1, side(0, 1)), process(2, side(1, 0)) } }
