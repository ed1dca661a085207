-- Three-phase commit never blocks. What does it do when the network is divided?
--
-- If a node waits too long, it decides alone: it commits if it has received PRECOMMIT, and aborts
-- otherwise. In a partition, the two sides can then decide differently. Skeen, 1981. His protocol
-- survives crashes, because the live nodes first exchange their phases under a new coordinator.
-- This one does not: `fault = "crash"` shows that they decide differently without that exchange.
-- It also leaves out the recovery of nodes, and does not send a lost CANCOMMIT again.
local fault = param("fault", "partition", "partition, crash, or none")
local nodes = param("nodes", 4)
assert(fault == "partition" or fault == "crash" or fault == "none",
       "fault must be partition, crash or none")
local min_nodes = ({ partition = 4, crash = 3, none = 2 })[fault]
assert(nodes >= min_nodes, "nodes must be at least " .. min_nodes .. " with fault = " .. fault)

local function decide(me, commit)
  if me.phase == "committed" or me.phase == "aborted" then return end
  me.phase = commit and "committed" or "aborted"
  me:disarm("patience")
  me:indicate("DECIDE", { commit = commit })
end

local function enter(me, phase)
  me.phase = phase
  me:arm("patience", "5s")
end

local three_phase = algorithm {
  name = "three_phase", provides = "commit", promises = { "termination" },
  assumes = { "reliable", "no_crash" },
  requests = { BEGIN = {} }, indications = { DECIDE = { commit = false } },
  messages = {
    CANCOMMIT = "can you commit?", YES = "yes", PRECOMMIT = "all can commit", ACK = "I know",
    DOCOMMIT = "commit", ABORT = "abort",
  },
  stable = { phase = one_of("idle", "waiting", "prepared", "committed", "aborted") },
  state = { votes = per_node(false), acks = per_node(false) },
  on_request = { BEGIN = function(me) enter(me, "waiting"); me:broadcast("CANCOMMIT") end },
  on_message = {
    CANCOMMIT = function(me, m)
      if me.phase == "idle" then me:send(m.from, "YES"); enter(me, "waiting") end
    end,
    YES = function(me, m)
      me.votes[m.from] = true
      if me.votes:count() == me.nodes - 1 and me.phase == "waiting" then
        me:broadcast("PRECOMMIT")
        enter(me, "prepared")
      end
    end,
    PRECOMMIT = function(me, m)
      if me.phase == "waiting" then me:send(m.from, "ACK"); enter(me, "prepared") end
    end,
    ACK = function(me, m)
      me.acks[m.from] = true
      if me.acks:count() == me.nodes - 1 and me.phase == "prepared" then
        me:broadcast("DOCOMMIT")
        decide(me, true)
      end
    end,
    DOCOMMIT = function(me) decide(me, true) end,
    ABORT = function(me) decide(me, false) end,
  },
  on_timer = { patience = function(me)
    local commit = me.phase == "prepared"
    if me.id == 0 then me:broadcast(commit and "DOCOMMIT" or "ABORT") end
    decide(me, commit)
  end },
}

property("agreement", "no node commits if another one aborts", function(run)
  for _, d in ipairs(run.DECIDE) do
    if d.commit ~= run.DECIDE[1].commit then
      return "node " .. run.DECIDE[1].node .. " and node " .. d.node .. " decide differently", d
    end
  end
end)

local faults = { at(0, request(0, "BEGIN")) }
if fault == "partition" then faults[2] = at("2500ms", partition({ 0, 1 }, { 2, 3 })) end
if fault == "crash" then faults[2] = when("YES", nth(nodes - 2), crash(0, { after_sends = 1 })) end
return scenario {
  nodes = nodes, duration = "60s", run = three_phase {}, links = { latency = "1s" },
  faults = faults,
  expect = { agreement = fault == "none" and "holds" or "violated" },
}
