-- A leader steps down by a timer that it has armed at its start. A pause must begin before that.
-- explore --faults "pause 1" | 1 | one_leader +violated
-- explore --faults "pause 1 for 2ms" | 0 | one_leader +holds
local lease = algorithm {
  name = "lease",
  state = { leads = false },
  on_boot = function(me)
    me.leads = me.id == 0
    me:arm("change", me.leads and "5ms" or "8ms")
  end,
  on_timer = { change = function(me) me.leads = not me.leads end },
}

property("one_leader", "at most one node leads", function(run)
  if run.nodes[0].leads and run.nodes[1].leads then return "both lead" end
end, { at = "any" })

return scenario { nodes = 2, run = lease {}, duration = "1s" }
