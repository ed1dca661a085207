-- The APPEND for a read can overtake the entries. The follower must still learn that they are
-- committed, although there are no heartbeats.
-- explore --untimed | 0 | answered +holds in all runs
property("answered", "the CONFIRM is answered", function(run)
  if #run.CONFIRMED ~= #run.CONFIRM then return "no CONFIRMED" end
end)
return scenario {
  nodes = 3, duration = "3s", links = { latency = exponential("5ms") },
  run = log.raft { heartbeat = 0, timeout = 0, spread = 0, repeat_every = 0 },
  faults = { at("1ms", request(0, "CAMPAIGN")),
             at("200ms", request(0, "APPEND", { value = 1 }), request(2, "CONFIRM")) },
}
