-- Do all nodes of a counter in Go have the same sum in the end?
--
-- Yes, although messages are lost: each node tells the others its own sum every 500 ms. With --set
-- bug=adds a node adds what it hears to what it has heard before.
local bug = param("bug", "none")
assert(bug == "none" or bug == "adds", "bug must be none or adds")

return scenario {
  nodes = 5,
  run = counter.external { command = "./counter " .. bug },
  links = { latency = exponential("10ms"), loss = "20%" },
  workload = request_clients {
    think = exponential("100ms"), requests = 20, reads = "20%", negative = true,
  },
}
