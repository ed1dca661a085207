-- An assertion fails only strictly between two ticks, so the search needs shorter ones.
-- explore | 1 | 2.50 ms +node . receives HELLO
local waiter = algorithm {
  name = "waiter", messages = { HELLO = "hello" }, state = { since = 0 * ms },
  on_boot = function(me) me.since = me:clock() me:broadcast("HELLO") end,
  on_message = {
    HELLO = function(me)
      local age = me:clock() - me.since
      me:check(age <= 2 * ms or age >= 3 * ms or me:random(250) > 1, "it is early or late")
      if age > 3 * ms then me.since = 0 * ms end
    end,
  },
}

return scenario {
  nodes = 2, run = waiter {}, duration = "1s", links = { latency = uniform("1ms", "4ms") },
}
