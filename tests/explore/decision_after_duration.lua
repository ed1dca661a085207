-- A run goes on after `duration` because of the property, so this violation counts.
-- explore | 1 | agreement +violated
-- repeated | agreement +violated
local hasty = algorithm {
  name = "hasty", provides = "consensus", promises = { "agreement" },
  requests = { PROPOSE = { value = 0 } }, indications = { DECIDE = { value = 0 } },
  messages = { ASK = {}, YES = {} },
  on_request = { PROPOSE = function(me) me:send(1, "ASK") me:arm("give_up", "39ms") end },
  on_message = {
    ASK = function(me) me:indicate("DECIDE", { value = 1 }) me:send(0, "YES") end,
    YES = function(me) me:disarm("give_up") end,
  },
  on_timer = { give_up = function(me) me:indicate("DECIDE", { value = 0 }) end },
}

return scenario {
  nodes = 2, run = hasty {}, duration = "10ms", links = { latency = uniform("1ms", "20ms") },
  faults = { at("1ms", request(0, "PROPOSE", { value = 1 })) },
}
