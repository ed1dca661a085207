-- Does an answer ever arrive before its question?
--
-- Node 0 asks; node 1 answers when it hears the question. The question needs 10 s to node 2, the
-- answer 1 s. With `causal = true`, each message carries how many messages of each node its sender
-- had delivered, and waits until the receiver has them, too. Birman, Schiper and Stephenson, 1991.
local causal = param("causal", false, "hold back what depends on missing messages")

local function deliver(me, from, value)
  me.delivered[from] = me.delivered[from] + 1
  me:indicate("DELIVER", { value = value })
end

local broadcast = algorithm {
  name = causal and "causal" or "best_effort", provides = "broadcast",
  promises = { "reliable_delivery", "no_duplication" },
  assumes = { "reliable", "no_duplicates", "no_crash" },
  requests = { BROADCAST = { value = 0 } }, indications = { DELIVER = { value = 0 } },
  messages = { DATA = { "{value}", value = 0, past = per_node(0) } },
  state = { delivered = per_node(0), held = list(64, "DATA") },
  on_request = { BROADCAST = function(me, m)
    me:broadcast("DATA", { value = m.value, past = me.delivered })
    deliver(me, me.id, m.value)
  end },
  on_message = { DATA = function(me, m) me.held:add(m) end },
  on_any = function(me)
    for i, m in ipairs(me.held) do
      if not causal or m.past <= me.delivered then
        m = me.held:remove(i)
        deliver(me, m.from, m.value)
        return true -- others may be due now
      end
    end
  end,
}

property("causal_order", "who delivers a message has delivered what its sender had", function(run)
  local has, needs = {}, {}
  for _, e in ipairs(run.history) do
    local mine = has[e.node] or {}
    has[e.node] = mine
    if e.name == "BROADCAST" then
      needs[e.value] = { table.unpack(mine) }
    else
      for _, value in ipairs(needs[e.value]) do
        if not mine["has " .. value] then
          return "node " .. e.node .. " delivers " .. e.value .. " before " .. value, e
        end
      end
      mine[#mine + 1], mine["has " .. e.value] = e.value, true
    end
  end
end)

return scenario {
  nodes = 3, duration = "60s", run = broadcast {}, links = { latency = "1s" },
  faults = {
    at(0, request(0, "BROADCAST", { value = 1 })),
    delay("DATA", nth(1), "9s", { from = 0, to = 2 }),
    when({ indication = "DELIVER", node = 1 }, nth(1), request(1, "BROADCAST", { value = 2 })),
  },
  expect = { causal_order = causal and "holds" or "violated" },
}
