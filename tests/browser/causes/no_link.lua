-- A client has no link to the coordinator.
return scenario {
  nodes = 3, topology = edges { { 0, 2 }, { 2, 1 } }, run = mutex.coordinator {},
  workload = lock_clients { clients = { 1 }, entries = 1 },
}
