-- A busy node can handle its message to itself after another node has handled its copy.
-- explore | 3 | .service_time. can delay a message of a node to itself
-- explore --set service=0ms | 0 | sender_first +holds in all runs
-- explore --own-first | 0 | handles its messages to itself at once
local spread = algorithm {
  name = "spread", provides = "spread", messages = { COPY = "copy" },
  requests = { SPREAD = {} }, indications = { DELIVER = {} },
  on_request = { SPREAD = function(me) me:send(all(), "COPY") end },
  on_message = { COPY = function(me) me:indicate("DELIVER") end },
}

property("sender_first", "the sender delivers first", function(run)
  local first = run.DELIVER[1]
  if first and first.node ~= 0 then return "another node was first", first end
end)

return scenario {
  nodes = 2, run = spread {}, duration = "1s", service_time = param("service", 1 * us),
  links = { latency = exponential("10ms") },
  faults = { at("1ms", request(0, "SPREAD")) },
}
