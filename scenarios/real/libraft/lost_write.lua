-- Can a write disappear after its client was told that it is complete?
--
-- Yes: two nodes apply different commands at index 2. Each leader is cut off as soon as it is
-- elected, so 100 and 200 are on one disk each. The first one leads again, copies 100 to a second
-- node, and commits it, because two of three have it. But 100 is from an old term, and the node
-- with 200 can still win the next election. (Figure 8 of the paper about Raft.)
local barrier = param("barrier", false, "a new leader appends an entry of its own, as in dqlite")

return scenario {
  nodes = 3, duration = "10s", settle = 0,
  run = log.libraft { repeat_every = 0, barrier = barrier },
  links = { latency = "1ms" },
  faults = { -- in the second LEADER, the first leader steps down and names nobody
    when({ indication = "LEADER" }, nth(1), cut(self(), any(), { both = true }),
      request(self(), "APPEND", { value = 100 })),
    when({ indication = "LEADER" }, nth(3), heal(), cut(self(), any(), { both = true }),
      request(self(), "APPEND", { value = 200 })),
    when({ indication = "APPENDED" }, nth(1), heal(), cut(self(), any(), { both = true })),
  },
  expect = { uniform_agreement = barrier and "holds" or "violated" },
}
