-- The duration of a timer follows from an age. Trials with other ages arm timers that no run has.
-- explore | 0 | time passes in ticks of 1.00 ms
-- If the age grows without end, the reason for the refusal has no value of a trial.
-- explore --set timer=first | 2 | be explored: [^0-9]*$
local timer = param("timer", "second")
local node = algorithm { name = "age", state = { booted = 0 * ms, since = 0 * ms },
  on_boot = function(me)
    me.booted, me.since = me:clock(), me:clock()
    me:arm("first", "3ms")
  end,
  on_timer = {
    first = function(me) me:arm(timer, me:clock() - me.since) end,
    second = function() end } }
return scenario { nodes = 2, run = node {}, links = { latency = "1ms" }, duration = "1s" }
