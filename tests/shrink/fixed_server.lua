-- Node 0 is a server that never crashes. A client that restarts numbers its requests from 1 again,
-- unless `fixed` is true; the server then takes its writes for repetitions.
local fixed = param("fixed", false)
local register = algorithm {
  name = "register", provides = "store", promises = { "atomic_register" },
  requests = { READ = {}, WRITE = { value = 0 } },
  indications = { READ_OK = { value = 0 }, WRITE_OK = {} },
  answers = { READ = "READ_OK", WRITE = "WRITE_OK" },
  messages = { ASK = { number = 0, write = false, value = 0 }, REPLY = { number = 0, value = 0 } },
  stable = { number = 0 },
  state = { value = 0, last = per_node(0), write = false },
  on_boot = function(me) if not fixed then me.number = 0 end end,
  on_request = {
    READ = function(me)
      me.number, me.write = me.number + 1, false
      me:send(0, "ASK", { number = me.number })
    end,
    WRITE = function(me, m)
      me.number, me.write = me.number + 1, true
      me:send(0, "ASK", { number = me.number, write = true, value = m.value })
    end,
  },
  on_message = {
    ASK = function(me, m)
      if m.write and m.number > me.last[m.from] then
        me.last[m.from], me.value = m.number, m.value
      end
      me:send(m.from, "REPLY", { number = m.number, value = me.value })
    end,
    REPLY = function(me, m)
      if m.number ~= me.number then return end
      if me.write then me:indicate("WRITE_OK") else me:indicate("READ_OK", { value = m.value }) end
    end,
  },
}
return scenario {
  nodes = 4, run = register {}, links = { latency = exponential("2ms") },
  workload = request_clients {
    clients = { 1, 2, 3 }, think = exponential("10ms"), requests = 30, reads = "50%",
  },
  faults = { every("100ms", crash(random_node { 1, 2, 3 }, { lasts = "30ms" })) },
}
