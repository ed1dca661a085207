-- The node with the higher ID is the first one to wait, and it waits for the higher resource.
return scenario {
  nodes = 3,
  resources = 2,
  run = mutex.coordinator {},
  processes = {
    process(1, function(p) p:sleep("10ms") p:lock(0) end),
    process(2, function(p) p:sleep("5ms") p:lock(1) end),
  },
  faults = { at("1ms", crash(0)) },
  expect = { every_process_ends = "any" },
}
