-- The counterexample changes the scenario that is used, also if another one is in the same line.
-- explore --faults "duplicate 1" | 1 | The same as a scenario
local a = algorithm {
  name = "a", provides = "svc", requests = { GO = {} }, messages = { P = "p" }, state = { n = 0 },
  on_request = { GO = function(me) me:send(1, "P") end },
  on_message = { P = function(me) me.n = me.n + 1 me:check(me.n < 2, "once") end },
}
if false then return scenario {} else return scenario {
  nodes = 2, run = a {}, duration = "1s", faults = { at("1ms", request(0, "GO")) },
} end
