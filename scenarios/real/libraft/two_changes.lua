-- Two leaders, one after the other, remove a node each. Can both changes be complete?
--
-- Yes: node 0 removes node 3, but nobody learns of it. Then node 2 leads and removes node 0. The
-- members are now 0, 1 and 2 for node 0, and 1, 2 and 3 for node 2. Both find a majority, and the
-- clients of both learn that their writes are complete. The author of Raft has found this mistake
-- in the algorithm, and repaired it: a new leader must first complete an entry of its own term.
-- Here it appends one (barrier = true), but does not wait.
return scenario {
  nodes = 4, duration = "4s",
  run = log.libraft { barrier = true, repeat_every = 0 },
  links = { latency = "1ms" },
  faults = {
    at("0ms", request(0, "CAMPAIGN")),
    at("100ms", partition({ 0 }, { 1, 2, 3 }), request(0, "REMOVE", { node = 3 })),
    at("500ms", request(2, "CAMPAIGN")), -- node 2 has named node 0, then nobody, and now itself
    when({ indication = "LEADER", node = 2 }, nth(3), partition({ 0, 1 }, { 2, 3 }),
      request(self(), "REMOVE", { node = 0 })),
    at("3s", request(0, "APPEND", { value = 100 }), request(2, "APPEND", { value = 200 }),
      request(2, "APPEND", { value = 300 })),
  },
  expect = { uniform_agreement = "violated" },
}
