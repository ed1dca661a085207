-- Does a broadcast reach all nodes although every fifth message is lost?
--
-- Yes, because a node repeats a value until its neighbours have acknowledged it. With --set
-- repeats=once it sends each value only once, and some nodes never learn of it.
local repeats = param("repeats", "always")
assert(repeats == "always" or repeats == "once", "repeats must be always or once")

return scenario {
  nodes = 9, topology = grid(3),
  run = broadcast.external { command = "python3 broadcast.py " .. repeats },
  links = { latency = exponential("10ms"), loss = "20%" },
  workload = request_clients { think = exponential("100ms"), requests = 5, reads = "20%" },
}
