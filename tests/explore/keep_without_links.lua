-- One node has no link that keeps an order.
-- explore --keep | 0 | complete
local a = algorithm {
  name = "a", state = { done = false },
  on_boot = function(me) me:arm("t", "1ms") end,
  on_timer = { t = function(me) me:check(not me.done, "twice") me.done = true end },
}
return scenario { nodes = 1, run = a {}, duration = "1s" }
