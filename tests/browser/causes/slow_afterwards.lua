-- The slow message is sent at the moment of the violation, so no latency could have prevented it.
return scenario {
  nodes = 4, run = election.bully {}, duration = "500ms", links = { latency = "1ms" },
  faults = {
    at("100ms", crash(3, { lasts = "200ms" })), at("110ms", elect(0)),
    at("299ms", set_links({ latency = "9ms" }, { from = 3, to = 2 })),
  },
}
