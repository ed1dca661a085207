-- In rare runs, a timer always comes before the message that would let the client enter.
-- explore | 0 | do not overtake the messages of a node to itself for ever
local shy = algorithm {
  name = "shy", provides = "mutex", promises = { "every_request_granted" },
  messages = { ENTER = "enter" }, state = { is_shy = false, may_enter = false },
  on_request = {
    ACQUIRE = function(me) me.is_shy = me:random(200) == 1 me:arm("try", "1ms") end,
    RELEASE = function() end,
  },
  on_timer = {
    try = function(me) me.may_enter = true me:arm("doubt", 0 * ms) me:send(0, "ENTER") end,
    doubt = function(me) me.may_enter = not me.is_shy end,
  },
  on_message = {
    ENTER = function(me)
      if me.may_enter then me:indicate("GRANTED", { resource = 0 }) else me:arm("try", "1ms") end
    end,
  },
}

return scenario {
  nodes = 1, run = shy {}, workload = lock_clients { think = "1ms", hold = "1ms", entries = 1 },
}
