-- With the shortest `base`, the states have no end. That says nothing about the longest one.
-- explore --states 500 | 1 | assertions +violated
local counter = algorithm {
  name = "counter", messages = { PING = {} }, state = { count = 0 },
  on_boot = function(me)
    if me.id == 0 then me:send(1, "PING") else me:arm("deadline", "4ms") end
  end,
  on_message = { PING = function(me) me:disarm("deadline") me:arm("count", "1ms") end },
  on_timer = {
    count = function(me) me.count = me.count + 1 me:arm("count", "1ms") end,
    deadline = function(me) me:check(false, "the message is late") end,
  },
}

return scenario {
  nodes = 2, run = counter {}, duration = "1s", links = { base = uniform("1ms", "5ms") },
}
