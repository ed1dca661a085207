-- Does the lower node enter first?
property("low_first", "the lower node enters first", function(run)
  local e = run.GRANTED[1]
  if e and e.node == 2 then
    return "node 2 is granted resource 0 first, but node 1 still waits", e
  end
end)
return scenario {
  nodes = 3, run = mutex.coordinator {},
  workload = lock_clients { clients = { 1, 2 }, hold = "5ms", entries = 1,
                            except = { [1] = { start = "1ms" } } },
}
