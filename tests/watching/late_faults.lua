-- Do faults after the end of all clients change the verdicts or the time to recover?
return scenario {
  nodes = 3, run = mutex.coordinator { coordinator = 0 }, duration = "1s",
  processes = { process(1, function(p) p:lock(0) p:unlock(0) end) },
  faults = {
    at("100ms", crash(0)),
    when("crash", request(2, "ACQUIRE")),
  },
}
