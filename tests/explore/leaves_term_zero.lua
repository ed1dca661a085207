-- After a restart, node 0 is a second leader without a term, but only within one handler.
-- explore --faults "restart 1" | 1 | one_leader_per_term +violated
local hasty = algorithm {
  name = "hasty", provides = "election", promises = { "one_leader_per_term" },
  on_boot = function(me, recovering)
    if me.id == 1 or recovering then me:indicate("LEADER", { leader = me.id }) end
    if me.id == 0 and recovering then me:indicate("LEADER", { leader = 0, term = 1 }) end
  end,
  on_request = { ELECT = function() end },
}

return scenario { nodes = 2, run = hasty {}, duration = "1s", faults = { at("1ms", elect(0)) } }
