-- The sender crashes after its first message, so one node decides by its timeout.
local tell = algorithm {
  name = "tell", provides = "consensus", promises = { "agreement" },
  requests = { BEGIN = {} }, indications = { DECIDED = { value = 0 } },
  messages = { OUTCOME = "take 1" },
  on_boot = function(me) me:arm("wait", "100ms") end,
  on_request = { BEGIN = function(me) me:broadcast("OUTCOME") end },
  on_message = { OUTCOME = function(me)
    me:disarm("wait")
    me:indicate("DECIDED", { value = 1 })
  end },
  on_timer = { wait = function(me) me:indicate("DECIDED", { value = 0 }) end },
}
return scenario {
  nodes = 3, run = tell {}, duration = "200ms",
  faults = { at("1ms", crash(0, { after_sends = 1 }), request(0, "BEGIN")) },
}
