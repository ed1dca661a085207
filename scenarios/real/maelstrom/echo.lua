-- Does a program in Node.js answer each request with the text that it contains?
--
-- Yes, after up to 90 ms: setTimeout() waits for simulated time. With --set bug=late it answers
-- with the text of the request before.
local bug = param("bug", "none")
assert(bug == "none" or bug == "late", "bug must be none or late")

return scenario {
  nodes = 3,
  run = echo.external { command = "node echo.js " .. bug },
  workload = request_clients { think = exponential("20ms"), requests = 10 },
}
