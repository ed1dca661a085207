-- A read returns a value that a client appends only later. That is wrong only in real time.
-- explore | 0 | serializable +holds in all runs
-- explore --set property=read_committed | 0 | read_committed +holds in all runs
-- explore --set property=strictly_serializable | 1 | strictly_serializable +violated
-- explore --set value=6 | 1 | serializable +violated
local guess = algorithm { name = "guess", provides = "lists",
  requests = { TXN = { values = list(8, 0) } }, indications = { TXN_OK = { values = list(8, 0) } },
  answers = { TXN = "TXN_OK" },
  on_request = { TXN = function(me, m)
    me:indicate("TXN_OK", { values = m.values[2] == 0 and { 1, 5 } or {} })
  end } }
return scenario { nodes = 2, run = guess {}, duration = "9s",
  faults = { at("1s", request(0, "TXN", { values = { 1, 0 } })),
             at("2s", request(1, "TXN", { values = { 1, param("value", 5) } })) },
  expect = { [param("property", "serializable")] = "holds" } }
