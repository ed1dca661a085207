-- Are the IDs unique if I forget to sync?
local ids = algorithm {
  name = "ids", provides = "ids", promises = { "unique_ids" },
  requests = { GENERATE = {} }, indications = { GENERATE_OK = { value = 0 } },
  answers = { GENERATE = "GENERATE_OK" },
  state = { unused = 0 }, stable = { n = 0 },
  on_boot = function(me) me:sync() end,
  on_request = {
    GENERATE = function(me) me.n = me.n + 1 me:indicate("GENERATE_OK", { value = me.n }) end,
  },
}
return scenario {
  nodes = 1, run = ids {}, workload = request_clients { think = "10ms", requests = 2 },
  faults = { at("15ms", crash(0, { lasts = "1ms", stable = "unsynced lost" })) },
}
