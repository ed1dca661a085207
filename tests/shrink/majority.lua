-- A node waits for all nodes, although a majority is enough. One node has crashed.
local repaired = param("repaired", false)

local vote = algorithm {
  name = "vote", provides = "consensus", promises = { "termination" },
  assumes = { "reliable", crashes = 1 },
  requests = { PROPOSE = { value = 0 } }, indications = { DECIDE = { value = 0 } },
  messages = { ASK = { value = 0 }, ACK = { value = 0 }, RESULT = { value = 0 } },
  state = { acks = per_node(false) },
  on_request = { PROPOSE = function(me, m) me:send(all(), "ASK", m) end },
  on_message = {
    ASK = function(me, m) me:send(m.from, "ACK", m) end,
    ACK = function(me, m)
      me.acks[m.from] = true
      if me.acks:count() == (repaired and me.majority or me.nodes) then
        me:send(all(), "RESULT", m)
      end
    end,
    RESULT = function(me, m) me:indicate("DECIDE", m) end,
  },
}

return scenario {
  nodes = 5, run = vote {}, duration = "1s",
  faults = { at("1ms", crash(3)), at("2ms", request(0, "PROPOSE", { value = 1 })) },
}
