-- Does my failure detector suspect a live node?
local fd = algorithm {
  name = "fd", provides = "failure_detector", messages = { PING = "I am alive" },
  on_boot = function(me)
    if me.id == 0 then me:arm("beat", "10ms") else me:arm("dead", "25ms") end
  end,
  on_timer = {
    beat = function(me) me:send(1, "PING") me:arm("beat", "10ms") end,
    dead = function(me) me:indicate("SUSPECT", { peer = 0 }) end,
  },
  on_message = { PING = function(me) me:arm("dead", "25ms") end },
}
property("accurate", "no live node is suspected", function(run)
  if run.SUSPECT[1] then return "node 1 suspects node 0", run.SUSPECT[1] end
end)
return scenario {
  nodes = 2, run = fd {}, duration = "100ms",
  faults = { drop("PING", nth(2, 3)) },
}
