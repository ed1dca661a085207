-- Two processes wait for each other. If a message of the detector is lost, nobody reports it.
-- explore | 0 | deadlock_detected +holds in all runs
-- explore --faults "loss 1" | 1 | deadlock_detected +violated
local function eater(p)
  p:lock(p.node) p:sleep("3ms") p:lock(1 - p.node) p:unlock(0) p:unlock(1)
end

return scenario {
  nodes = 2, resources = 2, links = { latency = "1ms", fifo = true }, preempt = false,
  run = mutex.chandy_misra_haas { delay = "2ms", mutex = mutex.coordinator {} },
  processes = { process(0, eater), process(1, eater) },
  expect = {
    deadlock_detected = "holds", no_deadlock = "any", every_request_granted = "any",
    every_process_ends = "any",
  },
}
