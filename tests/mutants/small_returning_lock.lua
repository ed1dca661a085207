-- Is a bug found that only matters after a crash or a loss, among all runs of three nodes? The
-- coordinator is elected, and nodes can return.
--
-- To check fencing_safe, timeouts are too short, so there can be two holders.
local algorithm = param("algorithm", "coordinator")
local property = param("property", "mutual_exclusion")
local fenced = property == "fencing_safe"
local options = {
  coordinator     = {
    request_timeout = "10ms", epochs = true, fencing = true,
    lease = fenced and "0s" or "20ms", alive_timeout = fenced and "2ms" or "0s",
    election = election.bully { timeout = "3ms", patience = "9ms", terms = true, contest = true },
  },
  ricart_agrawala = {
    request_timeout = "10ms",
    failure_detector = param("detector", false) and
      failure_detector.heartbeat { interval = "5ms", timeout = "13ms" } or nil,
  },
  token_ring      = {
    acknowledge = "5ms", retries = fenced and 1 or 8, regenerate = "40ms", recall = not fenced,
    fencing = true,
  },
}
local expected = {
  mutual_exclusion = "any", every_request_granted = "any", granted_in_order = "any",
  bounded_bypass = "any",
}
expected[property] = "holds"

return scenario {
  nodes    = 3,
  run      = mutex[algorithm](options[algorithm]),
  links    = { latency = "1ms" },
  workload = lock_clients {
    clients = param("two_clients", false) and { 0, 2 } or nil,
    entries = 1, think = 0, hold = (fenced or algorithm == "token_ring") and "50ms" or "1ms",
  },
  expect   = expected,
}
