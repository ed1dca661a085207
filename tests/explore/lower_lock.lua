-- The processes end and hold no lock. This says nothing about a lock that only a component uses.
-- explore | 3 | not checked +every_request_granted, mutual_exclusion
-- explore | 3 | does not follow the calls of a component
local greedy = algorithm {
  name = "greedy", provides = "mutex",
  on_request = {
    ACQUIRE = function(me, m)
      if me.id < 2 then me:indicate("GRANTED", { resource = m.resource }) end
    end,
    RELEASE = function() end,
  },
}
local user = algorithm {
  name = "user", uses = { "mutex" },
  on_boot = function(me) me:request("mutex", "ACQUIRE", { resource = 0 }) end,
  on_indication = { GRANTED = function() end },
}
return scenario {
  nodes = 3, duration = "1s", run = { user { mutex = greedy {} }, channel.pipe {} },
  processes = { process(0, function(p) p:pipe() end) },
  expect = { mutual_exclusion = "holds", every_request_granted = "holds" },
}
