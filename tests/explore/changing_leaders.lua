-- In rare runs, node 0 leads a term that node 1 has led long ago, or changes its leader for ever.
-- explore | 0 | only the last 8 terms of each leader are compared
-- explore --set terms=2 | 1 | one_leader_per_term +violated
-- explore --set changes=true | 0 | leaders that change without end are not found
local terms, changes = param("terms", 9), param("changes", false)

local restless = algorithm {
  name = "restless", provides = "election",
  promises = { "one_leader_per_term", "agreement_on_leader" }, state = { leads = false },
  on_boot = function(me)
    for term = 1, terms do me:indicate("LEADER", { leader = 1, term = term }) end
    if me.id == 0 and me:random(200) == 1 then me:arm("change", "1ms") end
  end,
  on_request = { ELECT = function() end },
  on_timer = {
    change = function(me)
      me.leads = not me.leads
      me:indicate("LEADER", me.leads and { leader = 0, term = 1 } or { leader = 1, term = terms })
      if me.leads or changes then me:arm("change", "1ms") end
    end,
  },
}

return scenario { nodes = 2, run = restless {}, duration = "1s" }
