-- The alternating bit protocol. It needs ordered links, and a crash makes it forget its bit.
local function transmit(me)
  if #me.queue > 0 then
    me:send(1, "DATA", { bit = me.bit, value = me.queue[1] })
    me:arm("again", "10ms")
  end
end

local alternating_bit = algorithm {
  name = "alternating_bit",
  provides = "link",
  promises = { "no_creation", "no_duplication", "fifo_order", "reliable_delivery" },
  assumes = { "fifo" },
  requests = { BROADCAST = { value = 0 } },
  indications = { DELIVER = { value = 0 } },
  messages = { DATA = { bit = false, value = 0 }, ACK = { bit = false } },
  state = { queue = list(8, 0), bit = false, expected = false },
  on_request = {
    BROADCAST = function(me, m)
      me:indicate("DELIVER", m)
      me.queue:add(m.value)
      if #me.queue == 1 then transmit(me) end
    end,
  },
  on_timer = { again = transmit },
  on_message = {
    DATA = function(me, m)
      if m.bit == me.expected then
        me.expected = not me.expected
        me:indicate("DELIVER", m)
      end
      me:send(0, "ACK", m)
    end,
    ACK = function(me, m)
      if #me.queue > 0 and m.bit == me.bit then
        me.queue:remove(1)
        me.bit = not me.bit
        me:disarm("again")
        transmit(me)
      end
    end,
  },
}

return scenario {
  nodes = 2,
  run = alternating_bit {},
  links = { latency = "2ms", fifo = true },
  duration = "1s",
  faults = {
    at("1ms", request(0, "BROADCAST", { value = 1 })),
    at("2ms", request(0, "BROADCAST", { value = 2 })),
    at("3ms", request(0, "BROADCAST", { value = 3 })),
  },
}
