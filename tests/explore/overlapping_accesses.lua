-- Two request()s overlap only in rare runs. They get different tags there, so both answers count.
-- explore | 1 | linearizable +violated
-- explore | 1 | requests READ object=0 tag=1000001
-- explore --set wrong=0 | 0 | linearizable +holds in all runs
local wrong = param("wrong", 99)
local memory = algorithm {
  name = "one_flag", provides = "memory", promises = { "linearizable" },
  messages = { GET = { tag = 0 }, VALUE = { tag = 0 } }, state = { is_reading = false },
  on_request = {
    READ = function(me, m) me.is_reading = true me:send(0, "GET", m) end,
    WRITE = function() end,
  },
  on_message = {
    GET = function(me, m) me:send(m.from, "VALUE", m) end,
    VALUE = function(me, m)
      me:indicate("READ_DONE", { tag = m.tag, value = me.is_reading and 0 or wrong })
      me.is_reading = false
    end,
  },
}

return scenario { nodes = 2, run = memory {}, duration = "1s",
  faults = { at("10ms", request(1, "READ")), at("20ms", request(1, "READ")) } }
