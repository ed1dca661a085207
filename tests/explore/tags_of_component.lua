-- Each node writes its flag and then reads both flags. Other tags must not hide this order.
-- explore | 3 | sequentially_consistent +not checked: .* can also stand for independent clients
-- explore --set first=1000001 | 1 | sequentially_consistent +violated
-- explore --set step=0 | 3 | give each its own tag: above 1000000 if they belong to one client
-- explore --set memory=write_invalidate | 0 | sequentially_consistent +holds in all runs
-- explore --set property=coherent | 0 | coherent +holds in all runs
-- explore --set property=coherent --set memory=forgetful | 3 | stand for independent clients
-- explore --set memory=forgetful --set value=7 | 1 | sequentially_consistent +violated
local first, step, value = param("first", 1), param("step", 1), param("value", 0)
local flags = algorithm {
  name = "flags", uses = { "memory" }, requests = { GO = {} },
  on_request = {
    GO = function(me) me:request("memory", "WRITE", { object = me.id, value = 1 }) end,
  },
  on_indication = {
    WRITE_DONE = function(me)
      for i = 0, 1 do me:request("memory", "READ", { object = i, tag = first + i * step }) end
    end,
    READ_DONE = function() end, WRITE_UNCERTAIN = function() end,
  },
}
local forgetful = algorithm {
  name = "forgetful", provides = "memory",
  on_request = {
    WRITE = function(me, m) me:indicate("WRITE_DONE", m) end,
    READ = function(me, m)
      me:indicate("READ_DONE", { object = m.object, tag = m.tag, value = value })
    end,
  },
}
local name = param("memory", "write_update")
return scenario {
  nodes = 2, objects = 2, duration = "1s", links = { fifo = true },
  run = flags { memory = name == "forgetful" and forgetful {} or memory[name] {} },
  faults = { at("1ms", request(0, "GO"), request(1, "GO")) },
  expect = { [param("property", "sequentially_consistent")] = "holds" },
}
