-- OM(1): the commander, node 0, orders 1. The traitor says 0 to some lieutenants.
local nodes, traitor = param("nodes", 4), param("traitor", 0)
local a = algorithm { name = "om", provides = "consensus",
  promises = { "agreement", "uniform_agreement", "validity", "termination" },
  requests = { PROPOSE = { value = 0 } }, indications = { DECIDE = { value = 0 } },
  messages = { SAY = { value = 0 } }, state = { heard = 0, sum = 0 },
  on_request = { PROPOSE = function(me, m) me:broadcast("SAY", m) me:indicate("DECIDE", m) end },
  on_message = { SAY = function(me, m)
    me.heard, me.sum = me.heard + 1, me.sum + m.value
    for i = 1, me.nodes - 1 do
      if m.from == 0 and i ~= me.id then me:send(i, "SAY", m) end
    end
    if me.heard == me.nodes - 1 then
      me:indicate("DECIDE", { value = 2 * me.sum > me.heard and 1 or 0 })
    end
  end } }
return scenario { nodes = nodes, run = a {}, duration = "1s", byzantine = { traitor },
  faults = { at(0, request(0, "PROPOSE", { value = 1 })),
    change("SAY", each(), { value = 0 }, { from = traitor, to = 1 }),
    change("SAY", each(), { value = 0 }, { from = traitor, to = traitor == 0 and 2 or 0 }) } }
