-- A request at a node that is down is not made, and the steps say so.
-- explore --faults "restart 1" | 1 | requests BEGIN, but the node is down
local a = algorithm {
  name = "a", provides = "commit", requests = { BEGIN = {} }, indications = { DONE = {} },
  on_request = { BEGIN = function(me) me:indicate("DONE") end },
}
property("begun", "the transaction begins", function(run)
  if #run.BEGIN == 0 then return "nobody has requested BEGIN" end
end)
return scenario {
  nodes = 2, run = a {}, duration = "1s", faults = { at("1ms", request(0, "BEGIN")) },
}
