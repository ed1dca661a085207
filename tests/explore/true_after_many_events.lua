-- The answer comes after many heartbeats. The property is false only in a run that is cut before.
-- explore | 3 | This proves nothing: it is false for some time and then true again
-- explore --set latency=40us | 3 | This proves nothing: it is false for some time and then true
-- explore --set answers=false | 1 | answered +violated
local answers = param("answers", true)

local slow = algorithm {
  name = "slow", provides = "work", requests = { GO = {} }, indications = { DONE = {} },
  messages = { BEAT = {} },
  on_boot = function(me) if me.id == 0 then me:send(1, "BEAT") end end,
  on_request = { GO = function(me) me:arm("work", "300ms") end },
  on_message = { BEAT = function(me, m) me:send(m.from, "BEAT") end },
  on_timer = { work = function(me) if answers then me:indicate("DONE") end end },
}

property("answered", "each GO has a DONE", function(run)
  if #run.GO > #run.DONE then return "no answer", run.GO[1] end
end)

return scenario {
  nodes = 2, run = slow {}, duration = "400ms", links = { latency = param("latency", "1ms") },
  faults = { at("1ms", request(0, "GO")) },
}
