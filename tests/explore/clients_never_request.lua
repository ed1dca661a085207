-- A client can think until the run is over. The result says that this is the reason.
-- explore | 1 | The clients think until `duration` is over, and make no request
property("all_enter", "each client enters", function(run)
  if #run.GRANTED < 2 then return "too few entries" end
end)

return scenario {
  nodes = 2, run = mutex.coordinator {}, duration = "1s",
  workload = lock_clients { think = exponential("1ms"), hold = "5ms", entries = 1 },
}
