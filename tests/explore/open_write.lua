-- Node 0 still waits for acknowledgements when the reads violate the property. In the scenario that
-- repeats the run, its write completes directly after the last step.
-- explore | 1 | sequentially_consistent +violated
-- repeated | sequentially_consistent +violated
return scenario { nodes = 3, objects = 2, run = memory.write_update { acknowledge = true },
  links = { latency = uniform("1ms", "4ms"), fifo = true },
  workload = programs { [0] = { write(0, 1) }, [1] = { wait("1ms"), read(0), write(1, 1) },
                        [2] = { wait("3ms"), read(1), read(0) } },
  expect = { sequentially_consistent = "holds" } }
