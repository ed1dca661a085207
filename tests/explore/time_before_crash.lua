-- The clock matters only if the node crashes within its handler. So only the step with this crash
-- shows that the search needs times.
-- explore --faults "restart 1" | 1 | assertions +violated
local worker = algorithm {
  name = "worker", provides = "work", requests = { BEGIN = {} }, messages = { NEWS = "news" },
  state = { started = 0 * ms }, stable = { is_late = false },
  on_boot = function(me)
    me:check(not me.is_late, "no late work is half done")
    me.started = me:clock()
  end,
  on_request = {
    BEGIN = function(me)
      me.is_late = me:clock() - me.started > 2 * ms
      me:send(1, "NEWS")
      me.is_late = false
    end,
  },
  on_message = { NEWS = function() end },
}

return scenario {
  nodes = 2, run = worker {}, duration = "1s", faults = { at("4ms", request(0, "BEGIN")) },
}
