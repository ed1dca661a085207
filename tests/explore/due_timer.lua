-- The violation needs a timer that is due, but does not expire before the last step.
-- explore | 1 | assertions +violated
-- explore --set after=0ms | 1 | assertions +violated
local after = param("after", 1 * ms)

local door = algorithm {
  name = "door", messages = { OPEN = "open", LOOK = "look" }, state = { is_open = false },
  on_boot = function(me)
    if me.id == 1 then me:send(0, "OPEN") me:arm("look", after) end
  end,
  on_message = {
    OPEN = function(me) me.is_open = true me:arm("close", after) end,
    LOOK = function(me) me:check(not me.is_open, "the door is closed") end,
  },
  on_timer = {
    look = function(me) me:send(0, "LOOK") end,
    close = function(me) me.is_open = false end,
  },
}

return scenario { nodes = 2, run = door {}, duration = "1s", links = { latency = "1ms" } }
