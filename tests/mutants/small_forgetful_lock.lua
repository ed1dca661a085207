-- Is a bug found that matters only if a node must remember what happened before a crash, or before
-- a token was replaced? Among all runs of three nodes.
local algorithm = param("algorithm", "ricart_agrawala")
local detector = param("detector", false) -- the others leave out a node while it is down
local options = {
  ricart_agrawala = detector and {
    request_timeout = "40ms", stable_clock = true, rejoin_after = "8ms",
    failure_detector = failure_detector.heartbeat { interval = "4ms", timeout = "6ms" },
  } or { request_timeout = "10ms", stable_clock = true },
  token_ring      = { acknowledge = "3ms", retries = 8, regenerate = "4ms", recall = true },
}

return scenario {
  nodes    = 3,
  run      = mutex[algorithm](options[algorithm]),
  links    = { latency = "1ms" },
  workload = lock_clients {
    entries = 1, think = detector and 0 or uniform(0, "3ms"), hold = detector and "14ms" or "5ms",
  },
  expect   = {
    mutual_exclusion = "holds", every_request_granted = "any", granted_in_order = "any",
    bounded_bypass = "any",
  },
}
