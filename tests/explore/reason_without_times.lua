-- A search has an order of steps, but no times. So its reasons name none.
-- explore | 3 | node 0 reads 0 at some time; .* CLEAR, which node 0 got at some time
local register = algorithm {
  name = "clearable", provides = "reg", state = { value = 0 },
  requests = { WRITE = { value = 0 }, READ = {}, CLEAR = {} },
  indications = { WRITE_OK = {}, READ_OK = { value = 0 } },
  answers = { WRITE = "WRITE_OK", READ = "READ_OK" },
  on_request = {
    WRITE = function(me, m) me.value = m.value me:indicate("WRITE_OK") end,
    CLEAR = function(me) me.value = 0 end,
    READ = function(me) me:indicate("READ_OK", { value = me.value }) end,
  },
}
return scenario {
  nodes = 1, run = register {}, duration = "10s", expect = { atomic_register = "holds" },
  faults = {
    at("1s", request(0, "WRITE", { value = 1 })), at("2s", request(0, "CLEAR")),
    at("3s", request(0, "READ")),
  },
}
