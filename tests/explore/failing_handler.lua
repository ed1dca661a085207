-- A failed assert() is a violation. Any other error of a handler is a mistake of the scenario.
-- explore | 1 | failed in on_message of node 0: node 1 is first \(line 13\)
-- explore --set raises=true | 2 | ^dasim: .*failing_handler.lua:12: too early
local raises = param("raises", false)

local greeter = algorithm {
  name = "greeter", messages = { HELLO = "hello" }, state = { count = 0 },
  on_boot = function(me) if me.id > 0 then me:send(0, "HELLO") end end,
  on_message = {
    HELLO = function(me, m)
      me.count = me.count + 1
      if raises and m.from ~= me.count then error("too early") end
      assert(m.from == me.count, "node 1 is first")
    end,
  },
}

return scenario {
  nodes = 3, run = greeter {}, duration = "1s", links = { latency = exponential("1ms") },
}
