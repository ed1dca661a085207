-- Is a memory linearizable if each node only asks a service of Maelstrom?
--
-- With lin-kv it is. With seq-kv, a node can read an old value, but all nodes see the same order of
-- writes. With lww-kv, not even that.
local service = param("service", "lin-kv", "lin-kv, seq-kv or lww-kv")
assert(service == "lin-kv" or service == "seq-kv" or service == "lww-kv",
       "service must be lin-kv, seq-kv or lww-kv")

return scenario {
  nodes = 3, objects = 2,
  run = memory.external { command = "python3 proxy.py " .. service },
  links = { latency = exponential("5ms") },
  workload = memory_clients { think = exponential("20ms"), accesses = 50, writes = "50%" },
}
