-- Two replicas keep a value in memory, and restart in turn. Node 2 is the client. A replica that
-- restarts copies the value from the other one, but forgets its version unless `fixed` is true.
local fixed = param("fixed", false)
local mirror = algorithm {
  name = "mirror", provides = "store", promises = { "atomic_register" },
  requests = { READ = {}, WRITE = { value = 0 } },
  indications = { READ_OK = { value = 0 }, WRITE_OK = {} },
  answers = { READ = "READ_OK", WRITE = "WRITE_OK" },
  messages = {
    ASK = { version = 0, write = false, value = 0 }, REPLY = { version = 0, value = 0 },
    FETCH = {}, COPY = { version = 0, value = 0 },
  },
  state = { version = 0, value = 0, write = false, replied = per_node(false), fetching = false },
  on_boot = function(me, again)
    me.fetching = again
    if again then me:arm("fetch", 0) end
  end,
  on_request = {
    READ = function(me)
      me.version, me.write = me.version + 1, false
      me:arm("ask", 0)
    end,
    WRITE = function(me, m)
      me.version, me.write, me.value = me.version + 1, true, m.value
      me:arm("ask", 0)
    end,
  },
  on_timer = {
    ask = function(me)
      me.replied = {}
      me:send({ 0, 1 }, "ASK", { version = me.version, write = me.write, value = me.value })
      me:arm("ask", "20ms")
    end,
    fetch = function(me)
      me:send(1 - me.id, "FETCH")
      me:arm("fetch", "20ms")
    end,
  },
  on_message = {
    FETCH = function(me, m) me:send(m.from, "COPY", { version = me.version, value = me.value }) end,
    COPY = function(me, m)
      if m.version > me.version then me.value, me.version = m.value, fixed and m.version or 0 end
      me.fetching = false
      me:disarm("fetch")
    end,
    ASK = function(me, m)
      if me.fetching then return end
      if m.write and m.version > me.version then me.version, me.value = m.version, m.value end
      me:send(m.from, "REPLY", { version = m.version, value = me.value })
    end,
    REPLY = function(me, m)
      if m.version ~= me.version or me.replied[m.from] then return end
      me.replied[m.from] = true
      if not (me.replied[0] and me.replied[1]) then return end
      me:disarm("ask")
      if me.write then me:indicate("WRITE_OK") else me:indicate("READ_OK", { value = m.value }) end
    end,
  },
}
return scenario {
  nodes = 3, run = mirror {}, links = { latency = uniform("1ms", "2ms") },
  workload = request_clients {
    clients = { 2 }, think = exponential("100ms"), requests = 30, reads = "70%",
  },
  faults = { every("200ms", crash(random_node { 0, 1 }, { lasts = "100ms" })) },
}
