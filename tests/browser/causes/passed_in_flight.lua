-- Node 1 delivers 2 before 1, while 1 and 3 are in flight. Which message is the cause?
--
-- The one that 2 has overtaken.
local plain = algorithm {
  name = "plain", provides = "broadcast", promises = { "fifo_order" },
  requests = { BROADCAST = { value = 0 } }, indications = { DELIVER = { value = 0 } },
  messages = { DATA = { "{value}", value = 0 } },
  on_request = { BROADCAST = function(me, m) me:send(all(), "DATA", m) end },
  on_message = { DATA = function(me, m) me:indicate("DELIVER", m) end },
}

return scenario {
  nodes = 2, run = plain {}, duration = "1s", links = { latency = "10ms" },
  faults = {
    at("1ms", request(0, "BROADCAST", { value = 1 })),
    at("2ms", request(0, "BROADCAST", { value = 2 })),
    at("3ms", request(0, "BROADCAST", { value = 3 })),
    delay("DATA", nth(1), "3ms"),
  },
}
