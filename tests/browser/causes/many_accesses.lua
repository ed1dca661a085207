-- The reason names five of the eight accesses that never end.

return scenario {
  nodes = 9, run = memory.write_invalidate {},
  workload = memory_clients { think = "3ms", accesses = 5, writes = "50%" },
  faults = { at("1ms", crash(0)) },
}
