-- The leader crashes. How long does an election on a ring need in ten cloud regions?
--
-- The regions, the heartbeats and the crash are the same as in crash_bully.lua. A node that
-- suspects its neighbour sends to the next node in the ring. The IDs ascend around the ring, which
-- needs the fewest messages; the time also depends on the distances between neighbours.

return scenario {
  nodes = 10,
  run = election.chang_roberts {
    arrangement = param("arrangement", 0, "order of the IDs around the ring"),
    patience = param("patience", "5s", "time to wait for ELECTED before a node starts again"),
    failure_detector = failure_detector.heartbeat { interval = "200ms", timeout = "1s" },
  },
  links = { matrix = matrix("data/cloud_regions_rtt_ms.csv", { unit = "ms", half = true }) },
  faults = {
    at(0, elect(any())), at("10s", crash(leader(), { lasts = "10s" })),
  },
  duration = "30s", settle = "5s",
  expect = { agreement_on_leader = "holds", one_leader_per_term = "violated" },
}
