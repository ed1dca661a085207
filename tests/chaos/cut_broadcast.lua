-- Do all nodes hear a decision if its sender crashes? The decision is the second broadcast of a
-- short exchange after a long silence, which a crash at a random time would hardly ever hit.
local relays = param("relays", false, "a node passes the decision on before it indicates it")

local deciding = algorithm {
  name = "deciding", provides = "deciding",
  requests = { START = {} }, indications = { HEARD = {} },
  messages = { ASK = "are you ready?", READY = "I am", GO = "the decision" },
  state = { ready = 0, heard = false, has_crashed = false },
  on_boot = function(me, recovering) me.has_crashed = recovering end,
  on_request = { START = function(me) me:send(all(), "ASK") end },
  on_message = {
    ASK = function(me, m) me:send(m.from, "READY") end,
    READY = function(me)
      me.ready = me.ready + 1
      if me.ready == me.majority then me:send(all(), "GO") end
    end,
    GO = function(me)
      if me.heard then return end
      me.heard = true
      if relays then me:send(all(), "GO") end
      me:indicate("HEARD")
    end,
  },
}

property("all_or_none", "if a node hears it, all nodes do that never crash", function(run)
  for id, node in pairs(run.nodes) do
    if #run.HEARD > 0 and node.up and not node.has_crashed and not node.heard then
      return "node " .. id .. " has not heard it"
    end
  end
end)

return scenario {
  nodes = 5, run = deciding {}, duration = "200ms", links = { latency = "100us" },
  faults = { at("100ms", request(0, "START")) },
}
