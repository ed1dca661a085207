-- A read can come before the message with the addition. That hides no read of too much.
-- explore --entries 2 | 2 | --entries is for a `workload`
-- explore --faults "duplicate 1" | 1 | exact_sum +violated
-- explore --faults "duplicate 1" | 1 | repeats these steps says: .*node 1 .* 2
-- explore | 3 | the search cannot tell these cases apart
-- repeated | exact_sum +violated
local counter = algorithm {
  name = "counter", provides = "counter", promises = { "exact_sum" },
  requests = { ADD = { value = 0 }, READ = {} }, answers = { ADD = "ADD_OK", READ = "READ_OK" },
  indications = { ADD_OK = {}, READ_OK = { value = 0 } },
  messages = { MORE = { value = 0 } }, state = { sum = 0 },
  on_request = {
    ADD = function(me, m)
      me.sum = me.sum + m.value
      me:broadcast("MORE", m)
      me:indicate("ADD_OK")
    end,
    READ = function(me) me:indicate("READ_OK", { value = me.sum }) end,
  },
  on_message = { MORE = function(me, m) me.sum = me.sum + m.value end },
}

return scenario {
  nodes = 2, run = counter {}, duration = "20s",
  faults = { at("1ms", request(0, "ADD", { value = 1 })), at("10s", request(1, "READ")) },
}
