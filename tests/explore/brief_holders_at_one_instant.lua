-- explore | 3 | holds a resource or leads for no time, and another node can take a step
-- explore --set token=30 | 0 | fencing_safe +holds in all runs
-- Two nodes hold for no time. Only a rare run gives them the same fencing token.
local rare_token = param("token", 1)

local brief = algorithm {
  name = "brief", provides = "mutex", promises = { "fencing_safe" },
  on_request = {
    ACQUIRE = function(me)
      local token = me.id == 1 and 1 or me:random(200) == 7 and rare_token or 2
      me:indicate("GRANTED", { fencing = token })
      me:indicate("LOST")
    end,
    RELEASE = function() end,
  },
}

return scenario {
  nodes = 2, run = brief {},
  processes = {
    process(0, function(p) p:lock(0) end),
    process(1, function(p) p:lock(0) end),
  },
  expect = { mutual_exclusion = "any", every_request_granted = "any", every_process_ends = "any" },
}
