-- A handler sends a message only to its own node. The node can crash before this message arrives.
-- explore --faults "restart 1" | 1 | assertions +violated
local worker = algorithm {
  name = "worker", provides = "work", requests = { BEGIN = {} }, messages = { FINISH = "finish" },
  stable = { is_busy = false },
  on_boot = function(me) me:check(not me.is_busy, "no work is half done") end,
  on_request = { BEGIN = function(me) me.is_busy = true me:send(me.id, "FINISH") end },
  on_message = { FINISH = function(me) me.is_busy = false end },
}

return scenario {
  nodes = 2, run = worker {}, duration = "1s", faults = { at("1ms", request(0, "BEGIN")) },
}
