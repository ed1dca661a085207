-- The function of a property fails before the answer. That counts only if a run can stop there.
-- explore | 0 | answers +holds in all runs
-- explore --set timer=never | 2 | attempt to index a nil value
-- explore --set timer=repeats | 2 | attempt to index a nil value
local timer = param("timer", "answers")
local tell = algorithm {
  name = "tell", provides = "tell", requests = { GO = {} }, indications = { OK = {} },
  messages = { ASK = "are you there?" },
  on_request = { GO = function(me) me:send(1, "ASK") end },
  on_message = { ASK = function(me) me:arm("t", "1ms") end },
  on_timer = { t = function(me)
    if timer == "answers" then me:indicate("OK") end
    if timer == "repeats" then me:arm("t", "1ms") end
  end },
}
property("answers", "node 1 answers", function(run)
  if run.OK[1].node ~= 1 then return "another node does" end
end)
return scenario { nodes = 2, run = tell {}, duration = "20ms", links = { latency = "1ms" },
  faults = { at("1ms", request(0, "GO")) } }
