-- Do all clients get all messages of three streams in order, although one of them crashes?
--
-- Yes: after a crash, a client begins at the offsets that were committed. With --set bug=hurries, a
-- poll returns only the newest messages if there are many.
local bug = param("bug", "none")
assert(bug == "none" or bug == "hurries", "bug must be none or hurries")

return scenario {
  nodes = 3,
  run = streams.external { command = "python3 streams.py " .. bug },
  links = { latency = exponential("5ms") },
  workload = request_clients { think = exponential("20ms"), requests = 80, reads = "20%" },
  faults = { at("500ms", crash(1, { lasts = "200ms" })) },
}
