-- After a restart, node 0 names itself, and then node 1, in the same handler.
-- explore | 0 | one_leader_per_term +holds
-- explore --faults 'restart 1' | 1 | one_leader_per_term +violated
local hasty = algorithm {
  name = "hasty", provides = "election", promises = { "one_leader_per_term" },
  messages = { HELLO = "hello" }, state = {},
  on_boot = function(me, recovering)
    if recovering then me:indicate("LEADER", { leader = me.id }) end
    me:indicate("LEADER", { leader = 1 })
    me:broadcast("HELLO")
  end,
  on_request = { ELECT = function() end },
  on_message = { HELLO = function() end },
}

return scenario { nodes = 2, run = hasty {}, duration = "1s" }
