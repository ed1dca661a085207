-- Two timers expire at the same instant. Only `shuffle_ties` changes their order.
-- explore | 3 | .shuffle_ties = true. allows more orders
-- explore --untimed | 3 | the timer 'timeout' of node 0 expires
-- explore --set shuffles=true | 1 | the timer 'timeout' of node 0 expires
local watcher = algorithm {
  name = "watcher", state = { has_beaten = false },
  on_boot = function(me) me:arm("beat", "10ms") me:arm("timeout", "10ms") end,
  on_timer = {
    beat = function(me) me.has_beaten = true end,
    timeout = function(me) me:check(me.has_beaten, "the beat comes first") end,
  },
}

return scenario {
  nodes = 1, run = watcher {}, duration = "1s", shuffle_ties = param("shuffles", false),
}
