-- A later write can explain a read, so a search judges the whole run, as `dasim run` does. Without
-- the second write of 2, nodes 0 and 1 can see the first two writes in different orders.
-- explore | 0 | sequentially_consistent +holds in all runs
-- explore --set property=coherent | 0 | coherent +holds in all runs
-- explore --set last=4 | 1 | sequentially_consistent +violated
return scenario { nodes = 3, objects = 1, run = memory.write_update {}, links = { fifo = true },
  workload = programs { [0] = { read(0), read(0) }, [1] = { write(0, 2), read(0) },
                        [2] = { write(0, 3), write(0, param("last", 2)) } },
  expect = { [param("property", "sequentially_consistent")] = "holds" } }
