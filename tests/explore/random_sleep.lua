-- A run repeats a stale read although a process sleeps for a random time before it.
-- explore | 1 | linearizable +violated
return scenario {
  nodes = 3, objects = 2, run = memory.write_invalidate { acknowledge = false },
  links = { latency = exponential("2ms") },
  processes = {
    process(1, function(p) p:read(1) p:sleep(exponential("1ms")) p:read(1) end),
    process(2, function(p) p:sleep(uniform("2ms", "1s")) p:write(1, 3) end),
  },
  expect = { single_writer_or_readers = "any" },
}
