-- Does the page say that the crash came too late for the properties of dasim?
property("mine", "the run goes on after the workload", function(run)
  if #run.GRANTED == 0 then return "nobody has entered" end
end)
return scenario {
  nodes = 3,
  run = mutex.coordinator {},
  workload = lock_clients { think = "3ms", hold = "1ms", entries = 2 },
  faults = { at("1s", crash(0)) },
}
