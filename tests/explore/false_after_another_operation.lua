-- The function takes the last operation for an OUTCOME, but a run can end after START. The advice
-- `liveness = true` would be refused together with `at`.
-- explore | 3 | despite `at`, the function is also called at the end of a run
local vote = algorithm {
  name = "vote", provides = "work", requests = { START = {} }, messages = { ASK = "asks" },
  indications = { OUTCOME = { commit = false } },
  on_request = { START = function(me) me:send(1, "ASK") end },
  on_message = { ASK = function(me) me:indicate("OUTCOME", { commit = true }) end },
}

property("commits", "each outcome is a commit", function(run)
  local e = run.history[#run.history]
  if not e.commit then return "it aborts", e end
end, { at = "OUTCOME" })

return scenario {
  nodes = 2, run = vote {}, duration = "1s", faults = { at("1ms", request(0, "START")) },
}
