-- Node 0 keeps a register on its disk. Only the loss of this disk loses the value.
local reg = algorithm { name = "reg", provides = "register", promises = { "atomic_register" },
  requests = { WRITE = { value = 0 }, READ = {} },
  indications = { WRITE_OK = {}, READ_OK = { value = 0 } },
  answers = { WRITE = "WRITE_OK", READ = "READ_OK" },
  messages = { PUT = { "put", value = 0 }, ACK = "ack", GET = "get", VAL = { "val", value = 0 } },
  stable = { value = 0 },
  on_request = { WRITE = function(me, m) me:send(0, "PUT", m) end,
    READ = function(me) me:send(0, "GET") end },
  on_message = {
    PUT = function(me, m) me.value = m.value me:send(m.from, "ACK") end,
    GET = function(me, m) me:send(m.from, "VAL", { value = me.value }) end,
    ACK = function(me) me:indicate("WRITE_OK") end,
    VAL = function(me, m) me:indicate("READ_OK", m) end } }
return scenario { nodes = 2, run = reg {}, duration = "100ms", faults = {
  at("1ms", request(1, "WRITE", { value = 5 })), at("10ms", crash(1, { lasts = "5ms" })),
  at("20ms", crash(0, { lasts = "5ms", stable = "lost" })), at("50ms", request(1, "READ")) } }
