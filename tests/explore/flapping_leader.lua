-- With a timeout below the interval of the heartbeats, node 0 changes its leader for ever.
-- explore | 0 | agreement_on_leader +holds in all runs
-- explore --set timeout=2ms | 3 | violates agreement_on_leader, which this search does not contain
local T = param("timeout", "5ms")
local omega = algorithm {
  name = "omega", provides = "election", promises = { "agreement_on_leader" },
  messages = { BEAT = "I am alive" }, state = { leader = nobody },
  on_boot = function(me)
    me.leader = 1; me:indicate("LEADER", { leader = 1 })
    if me.id == 1 then me:arm("beat", "4ms") else me:arm("check", T + 5 * ms) end
  end,
  on_request = { ELECT = function() end },
  on_message = { BEAT = function(me)
    if me.leader ~= 1 then me.leader = 1; me:indicate("LEADER", { leader = 1 }) end
    me:arm("check", T)
  end },
  on_timer = {
    beat = function(me) me:send(0, "BEAT"); me:arm("beat", "4ms") end,
    check = function(me) me.leader = 0; me:indicate("LEADER", { leader = 0 }) end,
  },
}
return scenario { nodes = 2, run = omega {}, duration = "1s", links = { latency = "1ms" } }
