-- A crash stops a timer that is due at the same tick, also in the scenario that shows it.
-- explore --faults "restart 1" | 1 | assertions +violated
local waiter = algorithm {
  name = "waiter", provides = "work", requests = { ASK = {} }, messages = { HELLO = "hello" },
  stable = { waits = false, is_asked = false },
  on_boot = function(me)
    me:check(not (me.waits and me.is_asked), "no request is forgotten")
    if me.id == 1 then me:send(0, "HELLO") end
  end,
  on_message = { HELLO = function(me) me.waits = not me.is_asked me:arm("done", "1ms") end },
  on_request = { ASK = function(me) me.is_asked = true end },
  on_timer = { done = function(me) me.waits = false end },
}

return scenario {
  nodes = 2, run = waiter {}, duration = "1s", faults = { at("2ms", request(0, "ASK")) },
}
