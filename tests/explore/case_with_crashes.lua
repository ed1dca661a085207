-- A search does not count crashes, so it cannot say that such a case is unreachable.
-- explore --faults "restart 1" | 0 | recovered +not checked: it reads the number of crashes
-- explore --faults "restart 1" | 0 | twice +not checked: it reads the number of crashes
local a = algorithm { name = "a", provides = "b", requests = { GO = {} }, messages = { M = {} },
  on_request = { GO = function(me) me:broadcast("M") me:check(true) end },
  on_message = { M = function() end } }
return scenario { nodes = 2, run = a {}, duration = "1s", faults = { at("1ms", request(0, "GO")) },
  reach = { recovered = function(run) return run.nodes[1].up and run.nodes[1].crashes > 0 end,
            twice = function() return state(1, "crashes") == 2 end } }
