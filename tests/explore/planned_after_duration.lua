-- No run has the second request, unless `duration` is longer.
-- explore | 0 | an action in line 15 happens in no run: it is planned after `duration`
-- explore --set crash=true | 0 | 2 actions happen in no run: .* the first one in line 15
-- explore --set duration=2s | 1 | only one writer
local once = algorithm {
  name = "once", provides = "store", requests = { PUT = {} }, messages = { M = "m" },
  state = { n = 0 }, on_request = { PUT = function(me) me:send(1, "M") end },
  on_message = { M = function(me) me.n = me.n + 1 me:check(me.n < 2, "only one writer") end },
}

return scenario {
  nodes = 3, run = once {}, duration = param("duration", "1s"),
  faults = {
    at("1ms", request(0, "PUT")),
    at("2s", request(2, "PUT")),
    param("crash", false) and at("3s", crash(0)) or nil,
  },
}
