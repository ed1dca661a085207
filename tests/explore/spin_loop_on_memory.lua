-- Each read of the loop makes a new past. The result names the properties that need it.
-- explore --states 3000 | 3 | to "any" in `expect`: .*coherent
return scenario {
  nodes = 2, run = memory.write_invalidate {},
  processes = {
    process(0, function(p) p:write(0, 1) end),
    process(1, function(p) while p:read(0) == 0 do end end),
  },
}
