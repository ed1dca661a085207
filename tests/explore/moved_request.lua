-- The clients start at random times, so the scenario of the violation may move a request.
-- explore | 1 | The scenario moves a request a little
local memory = algorithm {
  name = "late_answer", provides = "memory", promises = { "linearizable" },
  messages = { UPDATE = { value = 0 } }, state = { value = 0, tag = 0, written = 0 },
  on_request = {
    READ = function(me, m) me:indicate("READ_DONE", { tag = m.tag, value = me.value }) end,
    WRITE = function(me, m)
      me.tag, me.written = m.tag, m.value
      me:send(all(), "UPDATE", { value = m.value })
      me:arm("done", "2ms")
    end,
  },
  on_message = { UPDATE = function(me, m) me.value = math.max(m.value, me.value) end },
  on_timer = {
    done = function(me) me:indicate("WRITE_DONE", { tag = me.tag, value = me.written }) end,
  },
}

return scenario {
  nodes = 2, run = memory {}, duration = "1s", links = { latency = "0ms" },
  workload = memory_clients {
    think = "1ms", start = uniform("0ms", "2ms"), accesses = 2, writes = "50%",
  },
}
