-- Each node counts from 0 to `top` by itself, so there are exactly (top + 1)^nodes states. A
-- fingerprint that is nearly linear loses some of them.
-- explore --untimed | 0 | ^  125000 states, complete
-- explore --untimed --set top=127 | 0 | ^  2097152 states, complete
-- explore --untimed --set nodes=4 --set top=34 | 0 | ^  1500625 states, complete
-- explore --untimed --set nodes=6 --set top=9 | 0 | ^  1000000 states, complete
local top = param("top", 49)
local count = algorithm {
  name = "count", messages = { M = "unused" }, on_message = { M = function() end },
  state = { x = 0 },
  on_boot = function(me) me:arm("tick", "1ms") end,
  on_timer = { tick = function(me)
    me.x = me.x + 1
    if me.x < top then me:arm("tick", "1ms") end
  end },
}
return scenario { nodes = param("nodes", 3), run = count {}, duration = "1s" }
