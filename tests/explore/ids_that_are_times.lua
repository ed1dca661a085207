-- explore | 3 | the property reads a time or a stamp, and all of them are equal in a search
-- The two IDs differ in each run, but a search does not know the times of operations.
local ids = algorithm {
  name = "ids", provides = "ids", promises = { "unique_ids" },
  requests = { GENERATE = {} }, indications = { GENERATE_OK = { value = 0 * ms } },
  on_request = { GENERATE = function(me) me:indicate("GENERATE_OK", { value = me:clock() }) end },
}

return scenario {
  nodes = 1, run = ids {}, duration = "1s",
  faults = { at("1ms", request(0, "GENERATE")), at("2ms", request(0, "GENERATE")) },
}
