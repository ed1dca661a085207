-- For the corpus of traces: Byzantine nodes, a wait for a child that times out, and a process that
-- the end of the run stops before a call.
local echo = algorithm {
  name = "echo", provides = "broadcast", promises = { "no_creation", "total_order" },
  requests = { BROADCAST = { value = 0 } },
  indications = { DELIVER = { value = 0, origin = nobody } },
  messages = { COPY = { "the value", value = 0 } },
  on_request = { BROADCAST = function(me, m)
    for node = 0, me.nodes - 1 do me:send(node, "COPY", { value = m.value }) end
  end },
  on_message = { COPY = function(me, m)
    me:indicate("DELIVER", { value = m.value, origin = m.from })
  end },
}
return scenario {
  nodes = 4, run = { echo {}, channel.pipe {} }, byzantine = { 1, 3 }, duration = "10ms",
  faults = {
    at("1ms", request(0, "BROADCAST", { value = 5 })),
    at("2ms", request(3, "BROADCAST", { value = 6 })),
  },
  processes = { process(0, function(p)
    local r = p:pipe()
    p:fork(function(child) child:sleep("12ms") child:read(r) end)
    p:wait { timeout = "1ms" }
    p:wait()
  end) },
}
