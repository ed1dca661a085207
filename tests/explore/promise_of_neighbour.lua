-- A promise is judged on the component that makes it, whatever the order in `run` is.
-- explore | 1 | agreement +violated
-- explore --set swap=true | 1 | agreement +violated
-- explore --set both=true | 3 | agreement +not checked: consensus and commit both promise it
local consensus = algorithm {
  name = "consensus", provides = "consensus",
  promises = param("both", false) and { "agreement" } or nil,
  requests = { PROPOSE = { value = 0 } }, indications = { DECIDE = { value = 0 } },
  messages = { V = { "{value}", value = 0 } },
  on_request = { PROPOSE = function(me, m) me:send(all(), "V", m) end },
  on_message = { V = function(me, m) me:indicate("DECIDE", m) end },
}
local commit = algorithm {
  name = "commit", provides = "commit", promises = { "agreement" },
  requests = { BEGIN = {} }, indications = { DECIDED = { commit = false } },
  messages = { GO = "go" },
  on_request = { BEGIN = function(me) me:send(all(), "GO") end },
  on_message = { GO = function(me) me:indicate("DECIDED", { commit = me.id == 0 }) end },
}
return scenario { nodes = 2, duration = "1s",
  run = param("swap", false) and { commit {}, consensus {} } or { consensus {}, commit {} },
  faults = { at("1ms", request(0, "PROPOSE", { value = 7 }), request(0, "BEGIN")) } }
