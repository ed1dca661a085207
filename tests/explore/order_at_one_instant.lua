-- The timer of node 1 is due when its request comes. The scenario need not have this order.
-- explore | 1 | steps of one instant can have another order
local a = algorithm {
  name = "a", provides = "x", requests = { GO = {} },
  state = { has_go = false, has_expired = false },
  on_boot = function(me) me:arm("t", "1ms") end,
  on_request = { GO = function(me) me.has_go = true end },
  on_timer = { t = function(me) me.has_expired = true end },
}
property("never", "node 1 has no request", function(run)
  if run.nodes[1].has_go then return "it has" end
end, { at = "any" })
return scenario { nodes = 2, run = a {}, duration = "1s", faults = { at("1ms", request(1, "GO")) } }
