-- The delayed GRANT belongs to an earlier entry. The coordinator forgets the holder in its crash.
return scenario {
  nodes = 3,
  run = mutex.coordinator {},
  processes = {
    process(1, function(p) p:lock(0) p:unlock(0) p:lock(0) p:sleep("200ms") p:unlock(0) end),
    process(2, function(p) p:sleep("120ms") p:lock(0) p:sleep("5ms") p:unlock(0) end),
  },
  faults = { delay("GRANT", nth(1), "50ms"), at("100ms", crash(0, { lasts = "10ms" })) },
}
