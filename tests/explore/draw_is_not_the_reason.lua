-- The steps have a draw, but no run repeats them because the timers keep their durations.
-- explore --untimed | 3 | it may need other random numbers, or an order of steps
local timers = algorithm {
  name = "timers", provides = "application", state = { coin = 0, early = false },
  on_boot = function(me) me:arm("early", "1ms") me:arm("late", "5ms") end,
  on_timer = {
    early = function(me) me.early = true end,
    late = function(me) me.coin = me:random(2) me:check(me.early, "the early timer is first") end,
  },
}

return scenario { nodes = 1, run = timers {}, duration = "1s" }
