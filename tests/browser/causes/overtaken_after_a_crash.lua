-- The second broadcast of node 1 overtakes its first one. The crash of node 0 is harmless.
local best_effort = algorithm {
  name = "best_effort", provides = "broadcast", promises = { "fifo_order" },
  requests = { BROADCAST = { value = 0 } }, indications = { DELIVER = { value = 0 } },
  messages = { DATA = { value = 0 } },
  on_request = { BROADCAST = function(me, m) me:send(all(), "DATA", m) end },
  on_message = { DATA = function(me, m) me:indicate("DELIVER", m) end },
}
return scenario { nodes = 3, run = best_effort {}, duration = "1s", faults = {
  at("1ms", crash(0, { after_sends = 2 }), request(0, "BROADCAST", { value = 9 })),
  at("500ms", request(1, "BROADCAST", { value = 1 })),
  delay("DATA", nth(1), "100ms", { from = 1, to = 2 }),
  at("550ms", request(1, "BROADCAST", { value = 2 })),
} }
