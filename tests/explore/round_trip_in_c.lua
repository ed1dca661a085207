-- The estimate is wrong only if the two latencies differ. Trials with old times do not show this.
-- explore | 3 | does not know the age of all stored times
-- explore --set back=2ms | 1 | exact +violated
property("exact", "no estimate is wrong", function(run)
  if run.WRONG[1] then return "one is" end
end)
return scenario {
  nodes = 2, run = time.round_trip_in_c {}, duration = "1s",
  links = { latency = "1ms", link(1, 0, { latency = param("back", "1ms") }) },
  faults = { at("1ms", request(0, "SYNC")) },
}
