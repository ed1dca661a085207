-- The writer waits exactly the latency. A read at the instant of its answer overlaps the write.
-- explore | 0 | atomic_register +holds in all runs
-- explore --faults 'loss 1' | 0 | atomic_register +holds in all runs
-- explore --faults 'loss 1' --set again=true | 1 | atomic_register +violated
-- explore --set wait=5ms | 1 | atomic_register +violated
-- explore --set read=10ms | 0 | atomic_register +holds in all runs
local wait = param("wait", "7ms")

local register = algorithm {
  name = "register", promises = { "atomic_register" }, state = { value = 0 },
  requests = { READ = {}, WRITE = { value = 0 } }, messages = { COPY = { value = 0 } },
  indications = { READ_OK = { value = 0 }, WRITE_OK = {} },
  answers = { READ = "READ_OK", WRITE = "WRITE_OK" },
  on_request = {
    READ = function(me) me:indicate("READ_OK", { value = me.value }) end,
    WRITE = function(me, m) me.value = m.value me:broadcast("COPY", m) me:arm("done", wait) end,
  },
  on_timer = { done = function(me) me:indicate("WRITE_OK") end },
  on_message = { COPY = function(me, m) me.value = m.value end },
}

return scenario {
  nodes = 2, run = register {}, links = { latency = "7ms" }, duration = "1s",
  faults = {
    at("2ms", request(0, "WRITE", { value = 1 })), at(param("read", "9ms"), request(1, "READ")),
    param("again", false) and at("50ms", request(1, "READ")) or nil,
  },
}
