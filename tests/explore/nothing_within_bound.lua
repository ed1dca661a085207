-- If the first step of each node exceeds the bound, the search has seen nothing.
-- explore --bound asked=0 | 3 | nothing happens within the bound
-- explore --bound asked=0 --faults "crash 1" | 3 | nothing happens within the bound
-- explore --bound asked=0 --set timer=true | 3 | nothing happens within the bound
-- explore --bound asked=1 | 0 | complete up to the bound
local timer = param("timer", false)
local lock = algorithm {
  name = "lock", provides = "mutex", state = { asked = 0 },
  on_boot = function(me) if timer then me:arm("t", "5ms") end end,
  on_timer = { t = function(me) me.asked = me.asked + 1 end },
  on_request = {
    ACQUIRE = function(me) me.asked = me.asked + 1 me:indicate("GRANTED") end,
    RELEASE = function(me) end,
  },
}
return scenario { nodes = 1, run = lock {}, workload = lock_clients { think = "2ms", entries = 2 } }
