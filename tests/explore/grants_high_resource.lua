-- A search follows 32 resources, so it proves nothing if the lock grants another one.
-- explore | 3 | the lock grants a resource above 31
local generous = algorithm {
  name = "generous", provides = "mutex", promises = { "mutual_exclusion" },
  on_request = {
    ACQUIRE = function(me, m) me:indicate("GRANTED", m) end,
    RELEASE = function(me) me:indicate("GRANTED", { resource = 32 }) end,
  },
}

return scenario {
  nodes = 1, resources = 33, run = generous {},
  processes = { process(0, function(p) p:lock(0) p:unlock(0) end) },
}
