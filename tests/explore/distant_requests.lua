-- Two requests are 4 ms apart. A pause delays the first one, but not the second.
-- explore | 0 | none fails in any run
-- explore --faults 'pause 1 for 2ms' | 0 | none fails in any run
-- explore --faults 'pause 1 for 3ms' | 1 | node 0 pauses
local limiter = algorithm {
  name = "limiter", provides = "work", requests = { GO = {} },
  state = { last = 0 * ms, has_worked = false },
  on_request = { GO = function(me)
    me:check(not me.has_worked or me:clock() - me.last >= 2 * ms, "the requests are 2 ms apart")
    me.has_worked, me.last = true, me:clock()
  end },
}

return scenario {
  nodes = 2, run = limiter {}, duration = "1s",
  faults = { at("1ms", request(0, "GO")), at("5ms", request(0, "GO")) },
}
