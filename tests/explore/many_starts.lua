-- The nodes can start in 42^nodes ways. --states limits these, too; then no run has been checked.
-- explore | 3 | 74088 states, and no others were found; 74088 of them at the start
-- explore --set nodes=5 --states 1000 | 3 | assertions +inconclusive: 10[0-9][0-9] states$
local draw = algorithm {
  name = "draw", messages = { M = "unused" }, on_message = { M = function() end },
  state = { x = 0 }, on_boot = function(me) me.x = me:random(42) end,
}
return scenario { nodes = param("nodes", 3), run = draw {}, duration = "1s" }
