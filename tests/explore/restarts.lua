-- Of two crashes, only one has a restart. The other one can be the first.
-- explore --faults 'restart 1' | 0 | is_done +holds
-- explore --faults 'crash 1, restart 1' | 1 | is_done +violated
-- explore --faults 'crash 1, restart 1' --set done=any | 0 | none fails in any run
local worker = algorithm {
  name = "worker", provides = "work", requests = { GO = {} },
  stable = { is_done = false, restarts = 0 },
  on_boot = function(me, recovering)
    if not recovering then return end
    me:random(2) -- the restart has two results
    me.is_done, me.restarts = true, me.restarts + 1
    me:check(me.restarts == 1, "there is only one restart")
  end,
  on_request = { GO = function(me) me.is_done = true end },
}

property("is_done", "the work is done", function(run)
  if not run.nodes[0].is_done then return "it is not" end
end)

return scenario {
  nodes = 1, run = worker {}, duration = "1s", faults = { at("1ms", request(0, "GO")) },
  expect = { is_done = param("done", "holds") },
}
