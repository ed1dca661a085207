-- Two nodes can wait for each other's reply. Such a run has no verdict for no_deadlock.
-- explore | 3 | wait for ever although nobody holds
-- explore | 3 | states in the search for no_deadlock,
-- explore --set ticks=true | 3 | wait for ever although nobody holds
-- explore --set ticks=true --untimed | 3 | wait for ever although nobody holds
-- explore --set yields=true | 0 | no_deadlock +holds in all runs
-- explore --set yields=true --set ticks=true | 0 | no_deadlock +holds in all runs
-- explore --set yields=true --faults "loss 1" | 3 | not checked +no_deadlock
local ticks, yields = param("ticks", false), param("yields", false)
local function tick(me)
  if ticks then me:arm("tick", "2ms") end
end

local lock = algorithm {
  name = "lock", provides = "mutex", promises = { "no_deadlock" },
  messages = { ASK = "may I?", YES = "yes" }, state = { wants = false, owes = false },
  on_boot = tick, on_timer = { tick = tick },
  on_request = {
    ACQUIRE = function(me) me.wants = true me:broadcast("ASK") end,
    RELEASE = function(me)
      if me.owes then me:broadcast("YES") end
      me.wants, me.owes = false, false
    end,
  },
  on_message = {
    ASK = function(me, m)
      me.owes = me.wants and not (yields and me.id == 1)
      if not me.owes then me:send(m.from, "YES") end
    end,
    YES = function(me) me:indicate("GRANTED") end,
  },
}

return scenario {
  nodes = 2, run = lock {}, links = { latency = "1ms" },
  workload = lock_clients { think = uniform("0ms", "3ms"), hold = "1ms", entries = 1 },
  expect = { mutual_exclusion = "any", every_request_granted = "any" },
}
