-- A result looks like a proof, so it names the mistakes that the summary of a run names.
-- explore | 0 | not a list +line 18 uses `decided` as a list
-- explore | 0 | no return +silent can never be violated
-- Each M causes two more, so only a bound ends the search.
-- explore --set floods=true --states 20000 | 3 | four or more messages are in flight on one link
-- explore --set floods=true --in-flight 1 | 0 | complete up to the bound
local floods = param("floods", false)
local a = algorithm { name = "a", provides = "s", requests = { GO = {} },
  indications = { DONE = {} }, messages = { M = {} }, state = { seen = false },
  on_request = { GO = function(me) me:broadcast("M") end },
  on_message = { M = function(me)
    if not me.seen then me.seen = true me:indicate("DONE") end
    if floods then me:broadcast("M") end
  end } }
property("same", "all decide", function(run)
  local decided = {}
  for _, e in ipairs(run.DONE) do decided[e.node] = true end
  for _, has in ipairs(decided) do if not has then return "one has not" end end
end)
property("silent", "it has no return", function(run) local _ = #run.DONE end)
return scenario { nodes = 3, run = a {}, duration = "1s", faults = { at("1ms", request(0, "GO")) } }
