-- The clock matters only if the node crashes within its last handler. So only the step with this
-- crash shows that the search needs times. All steps after it are already known.
-- explore --faults "restart 1" | 1 | assertions +violated
local worker = algorithm {
  name = "worker", provides = "work", messages = { NEWS = "news", BALL = { hops = 0 } },
  state = { started = 0 * ms }, stable = { is_late = false },
  on_boot = function(me)
    me:check(not me.is_late, "no late work is half done")
    me.started = me:clock()
    me:broadcast("NEWS")
    if me.id == 0 then me:broadcast("BALL") end
  end,
  on_message = {
    NEWS = function() end,
    BALL = function(me, m)
      if m.hops < 5 then return me:broadcast("BALL", { hops = m.hops + 1 }) end
      me.is_late = me:clock() - me.started > 2 * ms
      me:broadcast("NEWS")
      me.is_late = false
    end,
  },
}

return scenario { nodes = 2, run = worker {}, duration = "1s" }
