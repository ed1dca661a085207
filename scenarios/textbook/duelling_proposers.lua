-- Can two proposers of Paxos keep each other from deciding, although no message is lost?
--
-- A proposer that waits too little for its ACCEPTED messages begins again with a higher ballot, and
-- so makes the other one fail. With the time-out 5s, one of them decides. Lamport, "Paxos Made
-- Simple", 2001; Fischer, Lynch and Paterson (1985) show that no fixed time-out is always enough.
local second = 1 * s
local timeout = param("timeout", 3 * second, "how long a proposer waits before it begins again")
local rivals = param("rivals", true, "node 2 proposes, too")
local offset = param("offset", 1.5 * second, "when it does")
local slow = param("slow", 0 * second, "additional delay of each ACCEPT")

local function begin(me, ballot)
  if me.decided then return end
  me.ballot, me.promises, me.seen = ballot, {}, 0
  me:send(all(), "PREPARE", { ballot = ballot })
  me:arm("patience", timeout)
end

local function decide(me, value)
  if me.decided then return end
  me.decided = true
  me:disarm("patience")
  me:indicate("DECIDE", { value = value })
end

local paxos = algorithm {
  name = "paxos", provides = "consensus", promises = { "agreement" },
  requests = { PROPOSE = { value = 0 } }, indications = { DECIDE = { value = 0 } },
  messages = {
    PREPARE = { "do you promise ballot {ballot}?", ballot = 0 },
    PROMISE = { "I promise {ballot}", ballot = 0, accepted = 0, value = 0 },
    ACCEPT = { "accept {value}", ballot = 0, value = 0 },
    ACCEPTED = { "I accept {value}", ballot = 0, value = 0 },
    DECIDED = { "{value} is decided", value = 0 },
  },
  stable = { promised = 0, accepted = 0, value = 0 },       -- as acceptor
  state = { mine = 0, ballot = 0, seen = 0, promises = per_node(false), -- as proposer
            counted = 0, accepts = per_node(false), decided = false },
  on_request = { PROPOSE = function(me, m) me.mine = m.value; begin(me, me.id + 1) end },
  on_timer = { patience = function(me) begin(me, me.ballot + me.nodes) end },
  on_message = {
    PREPARE = function(me, m)
      if m.ballot <= me.promised then return end
      me.promised = m.ballot
      me:send(m.from, "PROMISE", { ballot = m.ballot, accepted = me.accepted, value = me.value })
    end,
    PROMISE = function(me, m)
      if m.ballot ~= me.ballot then return end
      me.promises[m.from] = true
      if m.accepted > me.seen then me.seen, me.mine = m.accepted, m.value end
      if me.promises:count() == me.majority then
        me:send(all(), "ACCEPT", { ballot = me.ballot, value = me.mine })
      end
    end,
    ACCEPT = function(me, m)
      if m.ballot < me.promised then return end
      me.promised, me.accepted, me.value = m.ballot, m.ballot, m.value
      me:send(m.from, "ACCEPTED", { ballot = m.ballot, value = m.value })
    end,
    ACCEPTED = function(me, m)
      if m.ballot > me.counted then me.counted, me.accepts = m.ballot, {} end
      if m.ballot == me.counted then me.accepts[m.from] = true end
      if me.accepts:count() == me.majority and not me.decided then
        me:broadcast("DECIDED", { value = m.value })
        decide(me, m.value)
      end
    end,
    DECIDED = function(me, m) decide(me, m.value) end,
  },
}

property("decided", "every node decides", function(run)
  local decided, count = {}, 0
  for _, d in ipairs(run.DECIDE) do
    if not decided[d.node] then decided[d.node], count = true, count + 1 end
  end
  if count < #run.nodes then return count .. " of " .. #run.nodes .. " nodes have decided" end
end)

local faults = { at(0, request(0, "PROPOSE", { value = 10 })) }
if rivals then faults[#faults + 1] = at(offset, request(2, "PROPOSE", { value = 12 })) end
if slow > 0 * second then faults[#faults + 1] = delay("ACCEPT", each(), slow) end

-- A proposer needs 2 s to collect the promises. The borders are known only for the default delays.
local verdict = timeout <= (rivals and 3.5 or 2) * second and "violated" or "holds"
if slow > 0 * second or rivals and offset ~= 1.5 * second then verdict = "any" end
return scenario {
  nodes = 3, duration = "1000s", settle = "1ns", run = paxos {}, links = { latency = "1s" },
  faults = faults,
  expect = { decided = verdict },
}
