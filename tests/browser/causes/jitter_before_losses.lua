-- Three INVALIDATEs are lost, and the writer gives up a live reader.
return scenario { nodes = 3,
  run = memory.write_invalidate { retransmit = "20ms", give_up_after = 3 },
  links = { latency = exponential("2ms") },
  workload = programs { [2] = { read(0) }, [1] = { wait("50ms"), write(0, 1) } },
  faults = { drop("INVALIDATE", nth(1, 5)) } }
