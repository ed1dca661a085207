-- A message overtakes a timer of 0. The scenario that shows it needs all steps at the same instant.
-- explore | 1 | assertions +violated
local waiter = algorithm {
  name = "waiter", messages = { HELLO = "hello" }, state = { count = 0 },
  on_boot = function(me) if me.id > 0 then me:send(0, "HELLO") end end,
  on_message = { HELLO = function(me) me.count = me.count + 1 me:arm("now", 0 * ms) end },
  on_timer = { now = function(me) me:check(me.count == 1, "one at a time") me.count = 0 end },
}

return scenario {
  nodes = 3, run = waiter {}, duration = "1s", links = { latency = uniform("1ms", "2ms") },
}
