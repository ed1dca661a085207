-- A register that answers no read after a write is atomic. Only every_request_answered finds it.
-- explore | 0 | every_request_answered +holds in all runs
-- explore --faults 'crash 1 of 1 2' | 0 | every_request_answered +holds in all runs
-- explore --faults 'loss 1' | 1 | every_request_answered +violated
-- explore --set forgets=true | 1 | every_request_answered +violated
-- explore --set forgets=true --set named=false | 0 | no expectation +every_request_answered
local forgets = param("forgets", false)

local register = algorithm {
  name = "register", state = { value = 0 },
  promises = { "atomic_register", param("named", true) and "every_request_answered" or nil },
  requests = { WRITE = { value = 0 }, READ = {} },
  indications = { WRITE_OK = {}, READ_OK = { value = 0 } },
  answers = { WRITE = "WRITE_OK", READ = "READ_OK" },
  messages = { STORE = { value = 0 }, STORED = {}, FETCH = {}, VALUE = { value = 0 } },
  on_request = {
    WRITE = function(me, m) me:send(0, "STORE", m) end,
    READ = function(me) me:send(0, "FETCH") end,
  },
  on_message = {
    STORE = function(me, m) me.value = m.value me:send(m.from, "STORED") end,
    FETCH = function(me, m)
      if not forgets or me.value == 0 then me:send(m.from, "VALUE", { value = me.value }) end
    end,
    STORED = function(me) me:indicate("WRITE_OK") end,
    VALUE = function(me, m) me:indicate("READ_OK", { value = m.value }) end,
  },
}

return scenario {
  nodes = 3, run = register {}, duration = "1s",
  faults = { at("1ms", request(2, "READ")), at("2ms", request(1, "WRITE", { value = 3 })) },
}
