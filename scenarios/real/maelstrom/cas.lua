-- Is a register atomic if each node only asks a service of Maelstrom? Clients read, write, and
-- compare and set.
--
-- With lin-kv it is. With --set service=seq-kv, a node can read an old value.
local service = param("service", "lin-kv", "lin-kv or seq-kv")
assert(service == "lin-kv" or service == "seq-kv" or service == "lww-kv",
       "service must be lin-kv, seq-kv or lww-kv")

return scenario {
  nodes = 5,
  run = register.external { command = "python3 proxy.py " .. service },
  links = { latency = exponential("5ms") },
  workload = request_clients { think = exponential("10ms"), requests = 60, reads = "30%" },
}
