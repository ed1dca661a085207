-- No draw has more than 256 values, but together they have too many.
-- explore | 3 | not all random numbers are searched: .* or a step has too many draws
local sum = algorithm { name = "sum", state = { sum = 0 }, on_boot = function(me)
  for _ = 1, 3 do me.sum = me.sum + me:random(40) end
end }
return scenario { nodes = 1, run = sum {}, duration = "1s" }
