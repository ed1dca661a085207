-- The handler of a message that is never accepted is not tested, and the result says so.
-- explore | 0 | not accepted .* node 1 never accepts a message M from node 0
local deaf = algorithm {
  name = "deaf", provides = "news", requests = { GO = {} }, messages = { M = {} },
  accepts = { M = function() return false end },
  on_request = { GO = function(me) me:send(1, "M") end },
  on_message = { M = function(me) me:check(false, "not reached") end },
}

return scenario {
  nodes = 2, run = deaf {}, duration = "1s", faults = { at("1ms", request(0, "GO")) },
}
