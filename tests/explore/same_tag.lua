-- Two pending reads with the same tag must not hide that the second one returns 99.
-- explore | 3 | two pending accesses of node 1 have the tag 1
-- explore --set by_component=true | 3 | two pending accesses of node 1 have the tag 1
-- explore --set second=2 | 1 | linearizable +violated
local one_flag = algorithm {
  name = "one_flag", provides = "memory", state = { reading = false },
  messages = { GET = { tag = 0 }, VALUE = { tag = 0 } },
  on_request = {
    READ = function(me, m) me.reading = true; me:send(0, "GET", m) end,
    WRITE = function() end,
  },
  on_message = {
    GET = function(me, m) me:send(m.from, "VALUE", m) end,
    VALUE = function(me, m)
      me:indicate("READ_DONE", { tag = m.tag, value = me.reading and 0 or 99 })
      me.reading = false
    end,
  },
}
local reader = algorithm {
  name = "reader", uses = { "memory" }, requests = { GO = { tag = 0 } },
  on_request = { GO = function(me, m) me:request("memory", "READ", { tag = m.tag }) end },
  on_indication = { READ_DONE = function() end, WRITE_DONE = function() end,
    WRITE_UNCERTAIN = function() end },
}
local by_component = param("by_component", false)
local name = by_component and "GO" or "READ"
return scenario {
  nodes = 2, duration = "1s", expect = { linearizable = "holds" },
  run = by_component and reader { memory = one_flag {} } or one_flag {},
  faults = { at("10ms", request(1, name, { tag = 1 })),
             at("20ms", request(1, name, { tag = param("second", 1) })) },
}
