-- A node answers before it syncs its vote.
-- explore --faults 'restart 1' --for quorum | 0 | further limits .*: a node loses no stable
local Q = param("quorum", 1)
local vote = algorithm {
  name = "vote", provides = "voting", requests = { RUN = {} }, indications = { WON = {} },
  messages = { ASK = "vote for me", YES = "yes" },
  stable = { voted = nobody }, state = { votes = per_node(false) },
  on_request = { RUN = function(me) me:broadcast("ASK") end },
  on_message = {
    ASK = function(me, m) -- the bug: it answers before it syncs
      if me.voted == nobody then me.voted = m.from; me:send(m.from, "YES"); me:sync() end
    end,
    YES = function(me, m)
      me.votes[m.from] = true
      if me.votes:count() == Q then me:indicate("WON") end
    end,
  },
}
property("one", "one winner", function(run)
  for _, e in ipairs(run.WON) do if e.node ~= run.WON[1].node then return "two", e end end
end)
return scenario { nodes = 3, run = vote {}, duration = "1s",
  links = { latency = uniform("1ms", "3ms") },
  faults = { at("1ms", request(0, "RUN"), request(1, "RUN")) } }
