-- Node 0 hands over, and resigns when its message to itself arrives. With a latency of 0, node 1 is
-- the leader before.
-- explore | 1 | one_leader_per_term +violated
-- explore --set latency=1ms | 0 | one_leader_per_term +holds
local relay = algorithm {
  name = "relay", provides = "election", promises = { "one_leader_per_term" },
  messages = { GO = {}, HAND_OVER = {}, RESIGN = {} }, state = {},
  on_boot = function(me)
    me:indicate("LEADER", { leader = 0 })
    if me.id == 1 then me:send(0, "GO") end
  end,
  on_request = { ELECT = function() end },
  on_message = {
    GO = function(me)
      if me:random(200) == 77 then me:send(1, "HAND_OVER") me:send(0, "RESIGN") end
    end,
    RESIGN = function(me) me:indicate("LEADER", { leader = 1 }) end,
    HAND_OVER = function(me) me:indicate("LEADER", { leader = 1 }) end,
  },
}

return scenario {
  nodes = 2, run = relay {}, duration = "1s",
  links = { latency = param("latency", 0 * ms), link(1, 0, { latency = "1ms" }) },
}
