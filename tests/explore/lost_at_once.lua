-- The first grant is lost in the same step. The client of the counterexample must release it.
-- explore | 1 | mutual_exclusion +violated
local lock = algorithm {
  name = "lock", provides = "mutex", promises = { "mutual_exclusion" }, state = { again = false },
  on_request = { RELEASE = function() end, ACQUIRE = function(me)
    me:indicate("GRANTED")
    if not me.again then me.again = true me:indicate("LOST") end
  end },
}

return scenario {
  nodes = 2, run = lock {},
  workload = lock_clients { think = uniform("0ms", "1s"), hold = "1ms", entries = 1 },
}
