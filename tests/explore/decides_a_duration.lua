-- Each node decides the first value that it receives. A search does not remember times, so all
-- durations would look equal. A time that the property does not read is harmless.
-- explore | 3 | agreement +not checked: it reads a time or a stamp in DECIDE
-- explore --set durations=false | 1 | agreement +violated
local unit = param("durations", true) and ms or 1

local first = algorithm {
  name = "first", provides = "consensus", promises = { "agreement" },
  requests = { PROPOSE = { value = 0 * unit } },
  indications = { DECIDE = { value = 0 * unit, took = 0 * ms } },
  messages = { TAKE = { value = 0 * unit } }, state = { done = false },
  on_request = { PROPOSE = function(me, m) me:send(all(), "TAKE", m) end },
  on_message = {
    TAKE = function(me, m)
      if not me.done then me:indicate("DECIDE", { value = m.value }) end
      me.done = true
    end,
  },
}

return scenario {
  nodes = 2, run = first {}, duration = "1s",
  faults = {
    at("1ms", request(0, "PROPOSE", { value = 100 * unit })),
    at("7ms", request(1, "PROPOSE", { value = 200 * unit })),
  },
}
