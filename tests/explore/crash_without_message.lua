-- A node can crash within a handler that puts no message in flight.
-- explore --faults 'crash 1' --set middle=send | 1 | node 0 crashes before it sends anything
-- explore --faults 'restart 1' --set middle=sync | 1 | node 0 crashes before it syncs
-- explore --faults 'restart 1' --set middle=nothing | 0 | whole +holds in all runs
local middle = param("middle", "send")

local writer = algorithm {
  name = "writer", provides = "storage", requests = { GO = {} }, messages = { M = "half done" },
  stable = { half = 0 },
  on_request = { GO = function(me)
    me.half = 1
    if middle == "send" then me:send(1, "M") elseif middle == "sync" then me:sync() end
    me.half = 2
  end },
  on_message = { M = function() end },
}

property("whole", "no node is left with half of its work", function(run)
  if run.nodes[0].half == 1 then return "node 0 is" end
end)

return scenario {
  nodes = 2, run = writer {}, duration = "1s", links = { loss = "100%" },
  faults = { at("1ms", request(0, "GO")) },
}
