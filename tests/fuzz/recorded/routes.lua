-- Messages are lost on one link of a longer route, and nodes are slow or have wrong clocks.
return scenario {
  nodes = 5, run = mutex.ricart_agrawala {}, topology = ring(), routing = "shortest",
  links = { latency = "1ms" },
  workload = lock_clients { hold = "1ms", entries = 2 },
  faults = { at("1ms", slow(1, "1ms"), step_clock(2, "3ms")), at("3ms", cut(1, 2)),
    at("9ms", partition({ 0, 1 }, { 2, 3, 4 })) },
}
