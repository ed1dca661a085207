-- Do all nodes read the right sum in the end if it is in the service seq-kv?
--
-- Yes, because a node writes a new value first. With --set bug=stale it does not, and reads old
-- sums.
local bug = param("bug", "none", "stale: a node reads without a write before")
assert(bug == "none" or bug == "stale", "bug must be none or stale")

return scenario {
  nodes = 3,
  run = counter.external { command = "python3 sum.py " .. bug },
  links = { latency = exponential("5ms") },
  workload = request_clients { think = exponential("50ms"), requests = 30, reads = "20%" },
}
