-- The violation needs a timer that is due, but does not expire before the last step.
-- explore | 1 | assertions +violated
local door = algorithm {
  name = "door", messages = { LOOK = "look" }, state = { is_open = true },
  on_boot = function(me) if me.id == 1 then me:send(0, "LOOK") else me:arm("close", "1ms") end end,
  on_message = { LOOK = function(me) me:check(not me.is_open, "the door is closed") end },
  on_timer = { close = function(me) me.is_open = false end },
}

return scenario { nodes = 2, run = door {}, duration = "1s", links = { latency = "1ms" } }
