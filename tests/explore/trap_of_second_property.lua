-- Only a coin can keep the first property false, but nothing makes the second one true.
-- explore | 1 | finishes +violated
local node = algorithm { name = "coin", state = { has_won = false, is_done = false },
  on_boot = function(me) me:arm("toss", "10ms") end,
  on_timer = { toss = function(me)
    if me:random(2) == 1 then me.has_won = true end
    me:arm("toss", "10ms")
  end } }
for i, field in ipairs { "has_won", "is_done" } do
  property(i == 1 and "begins" or "finishes", "the field is true in the end", function(run)
    if not run.nodes[0][field] then return field .. " is false" end
  end, { liveness = true })
end
return scenario { nodes = 1, run = node {}, duration = "1s" }
