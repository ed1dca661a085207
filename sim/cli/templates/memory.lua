-- Does every read return the value of the latest write?
--< algorithm
local new_name = algorithm {
  name = "new_name", title = "node 0 keeps all objects", provides = "memory",
  promises = { "linearizable", "every_access_completed" }, -- dasim checks them in every run
  assumes = { "reliable", "no_duplicates", "no_crash" },

  -- The texts are for the HTML page. An answer needs the tag of its request. The tag names a
  -- client of the node, not an access: a client takes a late copy of an answer for its next one.
  messages = {
    GET    = { "what is in {object}?", object = 0, tag = 0 },
    PUT    = { "put {value} into {object}", object = 0, tag = 0, value = 0 },
    VALUE  = { "it is {value}", object = 0, tag = 0, value = 0 },
    STORED = { "done", object = 0, tag = 0, value = 0 },
  },
  state = { values = list(64, 0) }, -- of the objects 0, 1, ...; a list begins with entry 1

  on_boot = function(me)
    for _ = 1, me.resources do me.values:add(0) end
  end,

  -- The client of this node reads or writes an object.
  on_request = {
    READ  = function(me, m) me:send(0, "GET", { object = m.object, tag = m.tag }) end,
    WRITE = function(me, m) me:send(0, "PUT", m) end,
  },

  on_message = {
    GET = function(me, m)
      local value = me.values[m.object + 1]
      me:send(m.from, "VALUE", { object = m.object, tag = m.tag, value = value })
    end,
    PUT = function(me, m)
      me.values[m.object + 1] = m.value
      me:send(m.from, "STORED", m)
    end,
    VALUE  = function(me, m) me:indicate("READ_DONE", m) end,
    STORED = function(me, m) me:indicate("WRITE_DONE", m) end,
  },
}

--> algorithm
return scenario {
  nodes = 4, objects = 3,
  run = new_name {},
  links = { latency = exponential("1ms") },
  workload = memory_clients { think = exponential("10ms"), accesses = 100, writes = "30%" },
}
