-- Do elections keep their promises under the faults that their parameters tolerate?
local elections = {
  bully = election.bully {
    terms = true, contest = true, patience = "500ms", announce_every = "100ms",
  },
  chang_roberts = election.chang_roberts { patience = "200ms" },
}
return scenario {
  nodes = 4,
  run = elections[param("algorithm", "bully")],
  links = { latency = uniform("1ms", "5ms") },
  faults = { at("300ms", elect(0)), at("900ms", elect(2)), at("1500ms", elect(1)) },
  duration = "2s",
}
