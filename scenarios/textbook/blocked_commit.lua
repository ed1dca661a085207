-- Two-phase commit: what happens to the other nodes if the coordinator dies?
--
-- Node 0, the coordinator, dies before it has sent its decision. The other nodes have voted yes, so
-- they can neither commit nor abort. No live node knows the decision, so asking does not help. If
-- the coordinator dies after one DECISION (`dies = "after_one"`), the others can ask the node that
-- has received it (`ask = true`). Gray, 1978. This short version leaves out the timeout of the
-- coordinator for votes, and the recovery of nodes.
local dies = param("dies", "before", "before the DECISION, after_one of them, or never")
local ask = param("ask", false, "a node without a decision asks the others after 4s")
local nodes = param("nodes", 4)
assert(dies == "before" or dies == "after_one" or dies == "never",
       "dies must be before, after_one or never")
local min_nodes = dies == "after_one" and 3 or 2
assert(nodes >= min_nodes, "nodes must be at least " .. min_nodes .. " with dies = " .. dies)

local function decide(me, commit)
  if me.phase ~= "committed" and me.phase ~= "aborted" then
    me.phase = commit and "committed" or "aborted"
    me:indicate("DECIDE", { commit = commit })
  end
end

local two_phase = algorithm {
  name = "two_phase", provides = "commit",
  requests = { BEGIN = {} }, indications = { DECIDE = { commit = false } },
  messages = {
    PREPARE = "can you commit?", VOTE = { "yes: {yes}", yes = false },
    DECISION = { "commit: {commit}", commit = false }, WHAT = "what was decided?",
  },
  stable = { phase = one_of("idle", "uncertain", "committed", "aborted") },
  state = { votes = per_node(false) },
  on_request = { BEGIN = function(me) me.phase = "uncertain"; me:broadcast("PREPARE") end },
  on_message = {
    PREPARE = function(me, m)
      if me.phase == "idle" then me.phase = "uncertain" end
      me:send(m.from, "VOTE", { yes = me.phase ~= "aborted" })
      if ask then me:arm("patience", "4s") end
    end,
    VOTE = function(me, m)
      me.votes[m.from] = m.yes
      if not m.yes or me.votes:count() == me.nodes - 1 then
        decide(me, m.yes) -- first, so that a crash cannot lose a decision that was sent
        me:broadcast("DECISION", { commit = m.yes })
      end
    end,
    DECISION = function(me, m) decide(me, m.commit) end,
    WHAT = function(me, m)
      if me.phase == "idle" then decide(me, false) end -- so it will vote no
      if me.phase ~= "uncertain" then
        me:send(m.from, "DECISION", { commit = me.phase == "committed" })
      end
    end,
  },
  on_timer = {
    patience = function(me) if me.phase == "uncertain" then me:broadcast("WHAT") end end,
  },
}

property("nobody_blocks", "no live node stays uncertain", function(run)
  local stuck = {}
  for id, node in pairs(run.nodes) do
    if node.up and node.phase == "uncertain" then stuck[#stuck + 1] = id end
  end
  if #stuck == 1 then return "node " .. stuck[1] .. " is uncertain for ever" end
  if #stuck > 1 then return "nodes " .. table.concat(stuck, ", ") .. " are uncertain for ever" end
end)
property("agreement", "no node commits if another one aborts", function(run)
  for _, d in ipairs(run.DECIDE) do
    if d.commit ~= run.DECIDE[1].commit then return "node " .. d.node, d end
  end
end)
property("commit_needs_all_votes", "no node commits before all have voted yes", function(run)
  local d = run.DECIDE[#run.DECIDE]
  for id, node in pairs(run.nodes) do
    if d and d.commit and node.phase == "idle" then return "node " .. id .. " has not voted", d end
  end
end, { at = "DECIDE" })

local faults = { at(0, request(0, "BEGIN")) }
if dies == "before" then faults[2] = at("1500ms", crash(0)) end
if dies == "after_one" then
  faults[2] = when("VOTE", nth(nodes - 2), crash(0, { after_sends = 1 }))
end
return scenario {
  nodes = nodes, duration = "60s", run = two_phase {}, links = { latency = "1s" },
  faults = faults,
  expect = {
    agreement = "holds",
    nobody_blocks = (dies == "never" or dies == "after_one" and ask) and "holds" or "violated",
  },
}
