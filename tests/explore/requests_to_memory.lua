-- A search judges the request()s to a memory, also whether each of them completes.
-- explore | 0 | coherent +holds in all runs
-- explore | 0 | every_access_completed +holds in all runs
-- explore --faults "loss 1" | 1 | every_access_completed +violated
return scenario { nodes = 2, run = memory.write_update { sequencer = true }, duration = "9s",
  faults = { at("1s", request(1, "WRITE", { value = 1 })),
             at("2s", request(1, "WRITE", { value = 2 })),
             at("3s", request(1, "READ")), at("4s", request(1, "READ")) },
  expect = { coherent = "holds" } }
