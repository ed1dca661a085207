-- Are all IDs different, although each node makes its own?
--
-- Yes: an ID contains the time and the name of the node. With --set bug=clock it is only the time,
-- in milliseconds.
local bug = param("bug", "none", "clock: an ID is only the time")
assert(bug == "none" or bug == "clock", "bug must be none or clock")

return scenario {
  nodes = 3,
  run = unique_ids.external { command = "python3 ids.py " .. bug },
  links = { latency = "1ms" },
  workload = request_clients { think = exponential("5ms"), requests = 100 },
  faults = { at("100ms", crash(1, { lasts = "50ms" })) },
}
