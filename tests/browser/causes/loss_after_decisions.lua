-- Node 1 gives up while node 0 is paused. The lost COMMIT is sent after both have decided.
local commit = algorithm {
  name = "commit", provides = "consensus",
  requests = { PROPOSE = { value = 0 } }, indications = { DECIDE = { value = 0 } },
  messages = { PREPARE = {}, YES = {}, COMMIT = {} },
  on_request = { PROPOSE = function(me) me:send(1, "PREPARE") end },
  on_message = {
    PREPARE = function(me) me:send(0, "YES") me:arm("give_up", "20ms") end,
    YES = function(me) me:indicate("DECIDE", { value = 1 }) me:send(1, "COMMIT") end,
    COMMIT = function(me) me:disarm("give_up") end,
  },
  on_timer = { give_up = function(me) me:indicate("DECIDE", { value = 0 }) end },
}
return scenario {
  nodes = 2, run = commit {}, duration = "200ms", expect = { agreement = "violated" },
  faults = {
    at("1ms", request(0, "PROPOSE", { value = 1 })), at("2500us", pause(0, { lasts = "30ms" })),
    drop("COMMIT", nth(1)),
  },
}
