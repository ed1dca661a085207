-- The result says how many crashes can be without a restart.
-- explore --faults "restart 1" | 0 | ; no crashed node stays down
-- explore --faults "crash 1, restart 1" | 1 | ; at most 1 crashed node stays down
local a = algorithm {
  name = "hello", provides = "hello", messages = { HI = "hi" }, stable = { heard = false },
  on_boot = function(me) me:broadcast("HI") end,
  on_message = { HI = function(me) me.heard = true end },
}
property("comes_back", "node 0 is up in the end", function(run)
  if not run.nodes[0].up then return "it is down" end
end, { liveness = true })
return scenario { nodes = 2, run = a {}, duration = "1s" }
