-- The counter says ADD_FAILED, but adds. A search has the same remark as a run.
-- explore | 0 | the answer ADD_FAILED is not judged
local counter = algorithm {
  name = "counter", promises = { "exact_sum" }, state = { sum = 0 },
  requests = { ADD = { value = 0 }, READ = {} },
  indications = { ADD_OK = {}, ADD_FAILED = {}, READ_OK = { value = 0 } },
  answers = { ADD = { "ADD_OK", "ADD_FAILED" }, READ = "READ_OK" },
  on_request = {
    ADD = function(me, m) me.sum = me.sum + m.value me:indicate("ADD_FAILED") end,
    READ = function(me) me:indicate("READ_OK", { value = me.sum }) end,
  },
}
return scenario {
  nodes = 1, run = counter {}, duration = "1s",
  faults = { at("1ms", request(0, "ADD", { value = 3 })), at("500ms", request(0, "READ")) },
}
