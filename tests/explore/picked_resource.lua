-- Clients that pick one of several resources can be searched. The lock is wrong for resource 2.
-- explore --set pick=0 | 0 | mutual_exclusion +holds in all runs
-- explore --set pick=2 | 1 | mutual_exclusion +violated
-- explore --set pick=32 | 2 | use a resource with a number above 31
local lock = algorithm {
  name = "careless", provides = "mutex", promises = { "mutual_exclusion" },
  on_request = {
    ACQUIRE = function(me, m)
      if me.id == 0 or m.resource == 2 then me:indicate("GRANTED", { resource = m.resource }) end
    end,
    RELEASE = function() end,
  },
}
return scenario {
  nodes = 2, resources = 40, run = lock {}, expect = { every_request_granted = "any" },
  workload = lock_clients { hold = "1ms", entries = 1, pick = param("pick", 0) },
}
