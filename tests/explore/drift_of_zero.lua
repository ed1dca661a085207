-- Clocks whose drift is between 0 and 0 are exact.
-- explore | 0 | mutual_exclusion +holds
-- explore --set drift=1ppm | 2 | are not exact
-- explore --set error=300us | 2 | are not exact
return scenario {
  nodes = 2, run = mutex.coordinator { lease = "20ms", request_timeout = "10ms" },
  workload = lock_clients { entries = 1 },
  clocks = { drift = uniform("0ppm", param("drift", "0ppm")),
             sync = { every = "5ms", error = uniform("0us", param("error", "0us")) } },
}
