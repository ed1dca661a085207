-- A WRITE ends exactly when a READ begins, so they overlap. A message that has nothing to do with
-- either does not allow the search to move the READ.
-- explore | 3 | operations of different nodes at the same instant overlap
local register = algorithm {
  name = "register", provides = "register", promises = { "atomic_register" }, messages = { M = {} },
  requests = { WRITE = { value = 0 }, READ = {} },
  indications = { WRITE_OK = {}, READ_OK = { value = 0 } },
  answers = { WRITE = "WRITE_OK", READ = "READ_OK" },
  on_boot = function(me) if me.id == 0 then me:send(1, "M") end end,
  on_request = {
    WRITE = function(me) me:arm("done", "2ms") end,
    READ = function(me) me:indicate("READ_OK", { value = 0 }) end,
  },
  on_timer = { done = function(me) me:indicate("WRITE_OK") end },
  on_message = { M = function() end },
}

return scenario {
  nodes = 2, run = register {}, duration = "1s", links = { latency = uniform("1ms", "2ms") },
  faults = { at("3ms", request(0, "WRITE", { value = 1 })), at("5ms", request(1, "READ")) },
}
