-- Node 0 tolerates one copy of a message, but not two.
-- explore --faults "duplicate 1" | 0 | none fails in any run
-- explore --faults "duplicate 2" | 1 | The same as a scenario
-- explore --keep | 1 | The same as a scenario
local counter = algorithm {
  name = "counter", messages = { ADD = "add" }, state = { sum = 0 },
  on_boot = function(me) if me.id == 1 then me:send(0, "ADD") end end,
  on_message = { ADD = function(me) me.sum = me.sum + 1 me:check(me.sum < 3, "at most two") end },
}

return scenario { nodes = 2, run = counter {}, duration = "1s" }
