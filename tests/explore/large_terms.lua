-- All 64 bits of a term count, in a search and in a run.
-- explore --set first=-1 --set second=-1 | 1 | one_leader_per_term +violated
-- explore --set first=1 --set second=4294967297 | 0 | one_leader_per_term +holds in all runs
-- explore --set first=4294967296 --set second=8589934592 | 0 | one_leader_per_term +holds in all
local terms = { [0] = param("first", 1), param("second", 2) }

local claims = algorithm {
  name = "claims", provides = "election", promises = { "one_leader_per_term" },
  on_request = {
    ELECT = function(me) me:indicate("LEADER", { leader = me.id, term = terms[me.id] }) end,
  },
}

return scenario {
  nodes = 2, run = claims {}, duration = "1s",
  faults = { at("1ms", elect(0)), at("2ms", elect(1)) },
}
