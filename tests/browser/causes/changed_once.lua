-- The simulator and the page name the same changed message.
local tell = algorithm {
  name = "tell", provides = "election", promises = { "agreement_on_leader" },
  messages = { WON = { "{id}", id = nobody } },
  on_request = { ELECT = function(me) me:send(all(), "WON", { id = 2 }) end },
  on_message = { WON = function(me, m) me:indicate("LEADER", { leader = m.id }) end },
}
return scenario {
  nodes = 3, run = tell {}, duration = "200ms",
  faults = { at("1ms", elect(0)), change("WON", nth(1), { id = 1 }, { to = 1 }) },
}
