-- The third request would be at 23 ms.
-- explore | 3 | a request at 23.0 ms, but the clients stop at 15.0 ms
-- explore --set duration=1s | 1 | few +violated
property("few", "at most two entries", function(run)
  if #run.GRANTED > 2 then return "too many entries" end
end)

return scenario {
  nodes = 2, run = mutex.coordinator { request_timeout = "10ms", lease = "20ms" },
  duration = param("duration", "15ms"), links = { latency = "1ms" },
  workload = lock_clients { think = "5ms", hold = "2ms", entries = 5, clients = { 1 } },
}
