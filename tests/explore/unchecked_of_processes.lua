-- Each expected property has a verdict, or the reason why it has none.
-- explore | 0 | every_process_ends +holds in all runs
-- explore --set endless=true | 3 | locks and unlocks in an endless loop
-- explore --set node=0 | 0 | only with one process on each node
-- explore --set node=0 --set expected=no_deadlock | 3 | only with one process on each node
local is_endless = param("endless", false)
local function visit(p)
  repeat p:lock(0) p:sleep("1ms") p:unlock(0) until not is_endless
end

return scenario {
  nodes = 2, run = mutex.coordinator {},
  expect = { [param("expected", "every_process_ends")] = "holds" },
  processes = { process(0, visit), process(param("node", 1), visit) },
}
