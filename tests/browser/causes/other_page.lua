-- The delayed PAGE does not contain object 1. The manager forgets the owner in its crash.
return scenario {
  nodes = 2,
  objects = 2,
  run = memory.write_invalidate {},
  processes = {
    process(1, function(p) p:write(0, 5) p:write(1, 7) end),
    process(0, { on_recover = true }, function(p)
      if p:now() > 100 * ms then p:read(1) end
      p:sleep("150ms")
    end),
  },
  faults = {
    delay("PAGE", nth(1), "50ms"),
    at("90ms", crash(1)),
    at("100ms", crash(0, { lasts = "10ms" })),
  },
}
