-- The refusal names the distribution of a timer as its reason: no handler measures a time.
-- explore | 2 | a timer that is drawn from a distribution
-- explore | 2 | drawn_timer.lua:8: .* me:random
local waiter = algorithm {
  name = "waiter",
  on_boot = function(me) me:arm("first", "10ms") end,
  on_timer = {
    first = function(me) me:arm("second", normal("10ms", "1ms")) end,
    second = function(me) end,
  },
}

return scenario { nodes = 1, run = waiter {}, duration = "1s" }
