-- The node of a killed process returns its grant in the same step, and no other node is its rival.
-- explore | 0 | mutual_exclusion +holds in all runs
return scenario {
  nodes = 2, run = mutex.coordinator {}, expect = { every_request_granted = "any" },
  processes = {
    process(1, { name = "victim" }, function(p) p:lock(0) p:unlock(0) end),
    process(1, function(p) p:kill("victim") end),
  },
}
