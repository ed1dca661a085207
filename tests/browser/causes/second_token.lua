-- Node 0 has sent the token, and recovers with a new one. The delayed REQUEST gets that one.
return scenario {
  nodes = 3,
  run = mutex.suzuki_kasami {},
  processes = {
    process(1, function(p) p:lock(0) p:sleep("100ms") p:unlock(0) end),
    process(2, function(p) p:sleep("5ms") p:lock(0) p:unlock(0) end),
  },
  faults = {
    delay("REQUEST", nth(1), "50ms", { from = 2, to = 0 }),
    at("20ms", crash(0, { lasts = "10ms" })),
  },
}
