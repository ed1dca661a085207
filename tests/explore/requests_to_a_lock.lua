-- A search does not check a lock for request(), so it suspects no second grant, either.
-- explore | 3 | states, complete
return scenario {
  nodes = 2, duration = "1s", run = mutex.coordinator {},
  faults = {
    at("1ms", request(0, "ACQUIRE")), at("50ms", request(0, "RELEASE"), request(0, "ACQUIRE")),
  },
}
