-- After a partition there are two leaders. How can the nodes agree again?
--
-- Both leaders announce themselves regularly, also to higher nodes. When the partition heals, node
-- 4 receives the announcement of the lower leader and takes over. During the partition there are
-- two leaders; no node can distinguish a partition from a crash, and the bully algorithm needs no
-- majority. But they have different terms, so other nodes can reject the older one.

return scenario {
  nodes = 5,
  run = election.bully {
    timeout = "10ms", terms = true, contest = true, patience = "60ms", announce_every = "50ms",
    failure_detector = failure_detector.heartbeat { interval = "20ms", timeout = "60ms" },
  },
  links = { latency = "1ms" },
  faults = { at("200ms", partition({ 0, 1 }, { 2, 3, 4 }, { lasts = "300ms" })) },
  duration = "1s", settle = "200ms",
  expect = { agreement_on_leader = "holds", one_leader_per_term = "holds" },
}
