-- explore | 3 | leads for no time, and another node can take a step at the same instant
-- explore --set boot=1 | 3 | leads for no time, and another node can take a step
-- explore --set rival=0 | 0 | one_leader_per_term +holds in all runs
-- Two nodes lead for no time. Node 0 does so too rarely for the random runs of a search.
local has_rival, at_boot = param("rival", 1) == 1, param("boot", 0) == 1

local function lead(me)
  if me.id == 1 or (has_rival and me:random(200) == 7) then
    me:indicate("LEADER", { leader = me.id })
    me:indicate("LEADER", { leader = nobody })
  end
end

local brief = algorithm {
  name = "brief", provides = "election", promises = { "one_leader_per_term" },
  on_boot = function(me) if at_boot then lead(me) end end,
  on_request = { ELECT = function(me) if not at_boot then lead(me) end end },
}

return scenario {
  nodes = 2, run = brief {}, duration = "1s", faults = { at("1ms", elect(0), elect(1)) },
}
