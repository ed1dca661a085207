-- A search sees the operations of a component below another one if `expect` names its property.
-- explore --faults "crash 1" | 1 | reliable_delivery +violated
-- explore | 0 | reliable_delivery +holds in all runs
local bcast = algorithm {
  name = "no_relay", provides = "bcast", promises = { "reliable_delivery" },
  requests = { BROADCAST = { value = 0 } }, indications = { DELIVER = { value = 0 } },
  messages = { DATA = { "{value}", value = 0 } },
  on_request = {
    BROADCAST = function(me, m) me:indicate("DELIVER", m) me:broadcast("DATA", m) end,
  },
  on_message = { DATA = function(me, m) me:indicate("DELIVER", m) end },
}
local counter = algorithm {
  name = "counter", provides = "counter", uses = { "bcast" },
  requests = { INC = { value = 0 } }, state = { sum = 0 },
  on_request = { INC = function(me, m) me:request("bcast", "BROADCAST", m) end },
  on_indication = { DELIVER = function(me, m) me.sum = me.sum + m.value end },
}
return scenario {
  nodes = 3, duration = "1s", run = counter { bcast = bcast {} },
  faults = { at("1ms", request(0, "INC", { value = 1 })) },
  expect = { reliable_delivery = "holds" },
}
