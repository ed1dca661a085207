-- Node 0 forgets the minimum and decides first. The pause of node 1 only delays the right decision.
local flood = algorithm {
  name = "flood", provides = "consensus", promises = { "agreement" }, state = { min = 1000 },
  requests = { PROPOSE = { value = 0 } }, indications = { DECIDE = { value = 0 } },
  messages = { VALUE = { value = 0 } },
  on_request = { PROPOSE = function(me, m)
    me.min = math.min(me.min, m.value)
    me:broadcast("VALUE", m)
    me:arm("round", "10ms")
  end },
  on_message = { VALUE = function(me, m) me.min = math.min(me.min, m.value) end },
  on_timer = { round = function(me) me:indicate("DECIDE", { value = me.min }) end },
}
return scenario {
  nodes = 2, run = flood {}, duration = "1s", links = { latency = "4ms" },
  expect = { agreement = "violated" },
  faults = {
    at("1ms", request(1, "PROPOSE", { value = 1 })), at("2ms", pause(1, { lasts = "30ms" })),
    at("6ms", crash(0, { lasts = "1ms" })), at("8ms", request(0, "PROPOSE", { value = 9 })),
  },
}
