-- The last step must come before a timer of 0, which never expires in the steps.
-- explore --faults "restart 1" | 1 | assertions +violated
local counter = algorithm {
  name = "counter", provides = "numbers", requests = { GO = {} },
  messages = { NUMBER = { value = 0 } }, state = { last = 0 }, stable = { next = 1 },
  on_boot = function(me, is_recovery)
    if is_recovery and me.id == 0 then me:send(1, "NUMBER", { value = me.next }) end
  end,
  on_request = {
    GO = function(me) me:send(1, "NUMBER", { value = me.next }) me.next = me.next + 1 end,
  },
  on_message = {
    NUMBER = function(me, m)
      me:check(m.value ~= me.last, "the number is new")
      me.last = m.value
      me:arm("forget", 0)
    end,
  },
  on_timer = { forget = function(me) me.last = 0 end },
}

return scenario {
  nodes = 2, run = counter {}, duration = "100ms",
  links = { latency = uniform("1ms", "3ms"), fifo = true },
  faults = { at("1ms", request(0, "GO")) },
}
