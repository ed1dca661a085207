-- The pause of the leader makes a second leader, but only that of the holder makes a second holder.
return scenario {
  nodes = 4, duration = "1s",
  run = mutex.coordinator {
    request_timeout = "20ms", alive_timeout = "60ms", epochs = true,
    election = election.bully { timeout = "10ms" },
  },
  workload = lock_clients { clients = { 0, 1 }, think = "10ms", hold = "300ms", entries = 1 },
  faults = { at("30ms", pause(leader(), { lasts = "150ms" }), pause(0, { lasts = "400ms" })) },
}
