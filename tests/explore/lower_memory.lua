-- A search sees the accesses of a component to the memory below it.
-- explore | 1 | linearizable +violated
-- explore --set value=0 | 0 | linearizable +holds in all runs
-- explore --set expects=false | 0 | not checked +linearizable of constant, which is below another
local value = param("value", 5)
local constant = algorithm {
  name = "constant", provides = "memory", promises = { "linearizable" },
  on_request = {
    READ = function(me, m)
      me:indicate("READ_DONE", { object = m.object, tag = m.tag, value = value })
    end,
    WRITE = function() end,
  },
}
local reader = algorithm {
  name = "reader", uses = { "memory" }, requests = { GO = {} },
  on_request = { GO = function(me) me:request("memory", "READ", { object = 0 }) end },
  on_indication = { READ_DONE = function() end, WRITE_DONE = function() end,
    WRITE_UNCERTAIN = function() end },
}
return scenario {
  nodes = 2, duration = "1s", run = reader { memory = constant {} },
  faults = { at("1ms", request(0, "GO")) },
  expect = param("expects", true) and { linearizable = "holds" } or nil,
}
