-- After a pause, the lease is over, and the inner p:unlock() returns false. A search does not
-- follow that, so it must not say that the assertion holds.
-- explore | 0 | holds in all runs
-- explore --faults "pause 1" | 2 | locks re-entrantly
return scenario {
  nodes = 2, run = mutex.coordinator { lease = "9ms", request_timeout = "20ms" }, preempt = false,
  processes = {
    process(1, function(p)
      p:lock(0)
      p:lock(0, { reentrant = true })
      p:sleep("2ms")
      assert(p:unlock(0))
      p:unlock(0)
    end),
  },
}
