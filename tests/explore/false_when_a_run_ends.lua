-- The answer always comes, but in few runs only after their end. So the property does not hold.
-- explore | 3 | answered +not checked: it is false for some time and then true again
local slow = algorithm {
  name = "slow", provides = "work", requests = { GO = {} }, indications = { DONE = {} },
  on_request = { GO = function(me) me:arm("work", me:random(250) == 7 and "50ms" or "1ms") end },
  on_timer = { work = function(me) me:indicate("DONE") end },
}

property("answered", "each GO has a DONE", function(run)
  if #run.GO > #run.DONE then return "no answer", run.GO[1] end
end)

return scenario {
  nodes = 2, run = slow {}, duration = "10ms", settle = "10ms",
  faults = { at("1ms", request(0, "GO")) },
}
