-- A run does not wait for a request without an answer, so this timer expires in none.
-- explore | 3 | this run has a step at 3.00 s, but the runs of the scenario end at 1.00 s;
local late = algorithm {
  name = "late", provides = "news", requests = { GO = {} },
  on_request = { GO = function(me) me:arm("late", "3s") end },
  on_timer = { late = function(me) me:check(false, "not reached") end },
}

return scenario {
  nodes = 2, run = late {}, duration = "1s", faults = { at("1ms", request(0, "GO")) },
}
