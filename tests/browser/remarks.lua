-- Does the page say that a verdict is the scenario's own, and that a crash came too late?
property("no_deadlock", "nothing is checked", function(run) end)
return scenario {
  nodes = 3,
  run = mutex.coordinator {},
  workload = lock_clients { think = "3ms", hold = "1ms", entries = 2 },
  faults = { at("1s", crash(0)) },
}
