-- A property does not hold in all runs if a run is inconclusive.
-- explore | 3 | exact_sum +not checked: in some runs, no node has completed a
-- explore --set beats=true | 3 | exact_sum +not checked: in some runs, no node has completed a
-- explore --set read=3ms | 0 | exact_sum +holds in all runs
-- explore --set read=3ms --set beats=true | 0 | exact_sum +holds in all runs
local beats = param("beats", false)
local function arm(me) if beats then me:arm("beat", "100ms") end end

local counter = algorithm {
  name = "counter", provides = "counter", promises = { "exact_sum" },
  requests = { READ = {}, ADD = { value = 0 } },
  indications = { READ_OK = { value = 0 }, ADD_OK = {} },
  answers = { READ = "READ_OK", ADD = "ADD_OK" },
  state = { sum = 0 },
  on_boot = arm, on_timer = { beat = arm },
  on_request = {
    ADD = function(me, m) me.sum = me.sum + m.value me:indicate("ADD_OK") end,
    READ = function(me) me:indicate("READ_OK", { value = me.sum }) end,
  },
}

return scenario {
  nodes = 1, duration = "1s", run = counter {},
  faults = {
    at(param("read", "1ms"), request(0, "READ")),
    at("2ms", request(0, "ADD", { value = 1 })),
  },
}
