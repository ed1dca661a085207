-- The clocks exceed the bound before all clients have entered. Is every request granted?
-- explore --bound clock=1 --entries 2 | 0 | every_request_granted +not violated within the bound
-- explore --bound clock=3 --entries 2 | 0 | every_request_granted +holds in all runs
return scenario {
  nodes = 2, run = mutex.ricart_agrawala {}, workload = lock_clients { entries = 1, hold = "1ms" },
}
