-- The nodes forget to test whether they know the news. The runs that repeat the violation end
-- before the flood gets to the assertion, and the property is never true again.
-- explore | 1 | once +violated
local flood = algorithm {
  name = "flood", provides = "news", requests = { TELL = {} }, indications = { HEAR = {} },
  messages = { NEWS = {} }, state = { heard = 0 },
  on_request = { TELL = function(me) me:broadcast("NEWS") end },
  on_message = { NEWS = function(me)
    me.heard = me.heard + 1
    me:check(me.heard < 200000, "the flood is small")
    me:indicate("HEAR")
    me:broadcast("NEWS")
  end },
}

property("once", "no node hears the news twice", function(run)
  local seen = {}
  for _, e in ipairs(run.HEAR) do
    if seen[e.node] then return "node " .. e.node .. " hears it twice", e end
    seen[e.node] = true
  end
end)

return scenario {
  nodes = 3, run = flood {}, duration = "1s", faults = { at(0, request(0, "TELL")) },
}
