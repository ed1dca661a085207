-- Does the leader change although the old leader still works?
--
-- Yes, in the bully algorithm: the highest node that is up must lead. Node 4 crashes at 5 ms, and
-- node 3 leads from 13 ms on. At 30 ms node 4 recovers and takes over, although nothing is wrong
-- with node 3. dasim has no property for this, so the scenario defines one. It is checked whenever
-- a node learns of a leader, because it needs to know whether the old leader is up at that moment.

property("no_needless_change", "the leader changes only after it has crashed", function(run)
  local old, new = run.LEADER[#run.LEADER - 1], run.LEADER[#run.LEADER]
  if old and old.leader ~= new.leader and run.nodes[old.leader].up then
    return "node " .. new.leader .. " replaces node " .. old.leader .. ", which is up", new
  end
end, { at = "LEADER" })

return scenario {
  nodes = 5,
  run = election.bully { timeout = "3ms" },
  links = { latency = "1ms" },
  faults = { at("5ms", crash(4)), at("10ms", elect(3)), at("30ms", recover(4)) },
  duration = "40ms", settle = "20ms",
  expect = { no_needless_change = "violated" },
}
