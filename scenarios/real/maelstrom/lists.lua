-- Is there one order of all transactions on some lists that explains what they read?
--
-- Yes, because a transaction begins again if another one was faster. With --set bug=overwrites it
-- does not, and what the other one has appended is lost.
local bug = param("bug", "none")
assert(bug == "none" or bug == "overwrites", "bug must be none or overwrites")

return scenario {
  nodes = 3,
  run = transactions.external { command = "python3 lists.py " .. bug },
  links = { latency = exponential("5ms") },
  workload = request_clients { think = exponential("50ms"), requests = 50 },
}
