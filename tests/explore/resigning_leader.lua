-- Node 1 leads first. It resigns, and only then asks node 2 to take over.
-- explore | 0 | one_leader_per_term +holds in all runs
-- explore | 0 | agreement_on_leader +holds in all runs
-- explore --set resigns=false | 1 | one_leader_per_term +violated
-- explore --set hands_over=false | 1 | agreement_on_leader +violated
local resigns, hands_over = param("resigns", true), param("hands_over", true)

local handover = algorithm {
  name = "handover", provides = "election",
  promises = { "one_leader_per_term", "agreement_on_leader" },
  messages = { TAKE = "take over", NEW = "I lead" }, state = {},
  on_boot = function(me) me:indicate("LEADER", { leader = 1 }) end,
  on_request = {
    ELECT = function(me)
      if resigns then me:indicate("LEADER", { leader = nobody }) end
      if hands_over then me:send(2, "TAKE") end
    end,
  },
  on_message = {
    TAKE = function(me)
      me:indicate("LEADER", { leader = me.id })
      me:broadcast("NEW")
    end,
    NEW = function(me, m) me:indicate("LEADER", { leader = m.from }) end,
  },
}

return scenario {
  nodes = 3, run = handover {}, duration = "1s", faults = { at("100ms", elect(1)) },
}
