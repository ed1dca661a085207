-- A lease survives the partition, but not the pause of its holder.
return scenario {
  nodes = 3, duration = "1s", links = { latency = "2ms" },
  run = mutex.coordinator { request_timeout = "20ms", lease = "100ms" },
  workload = lock_clients { clients = { 1, 2 }, hold = "50ms", entries = 1,
    except = { [2] = { start = "10ms" } } },
  faults = { at("8ms", partition({ 1 }, { lasts = "300ms" })),
    at("20ms", pause(1, { lasts = "300ms" })) },
}
