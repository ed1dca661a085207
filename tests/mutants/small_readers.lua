-- Is a planted bug in a read-write lock found among all runs of three nodes? Each entry can read or
-- write.
return scenario {
  nodes    = 3,
  run      = mutex[param("algorithm", "read_write")] {},
  workload = lock_clients { entries = 2, shared = "50%" },
  expect   = { mutual_exclusion = "holds" },
}
