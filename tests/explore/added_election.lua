-- The random runs call an election, and the scenario does not. So the result names this call.
-- explore --faults "crash 1" | 3 | with `faults = \{ at\(.*elect\(.* \}`, `dasim run .*` violates
return scenario {
  nodes = 3, run = election.bully { timeout = "3ms" }, duration = "1s",
  links = { latency = exponential("1ms"), fifo = true },
}
