-- Is what one node has delivered delivered by all, although that node dies immediately?
--
-- In the eager broadcast, a node delivers a message when it first hears of it, and sends it on.
-- Node 0 reaches only node 1 and dies; node 1 delivers and dies, and nothing that it sent arrives.
-- All live nodes agree: they have heard nothing. With `uniform = true`, a node delivers only what a
-- majority has. Cachin, Guerraoui and Rodrigues, 2011, algorithms 3.3 and 3.5, for one message.
local uniform = param("uniform", false, "deliver only what a majority has")
local die = param("die", true, "nodes 0 and 1 die")

local function consider(me)
  if not me.delivered and (not uniform or me.has:count() >= me.majority) then
    me.delivered = true
    me:indicate("DELIVER", { value = me.value })
  end
end

local function hear(me, value)
  if me.has[me.id] then return end
  me.value, me.has[me.id] = value, true
  consider(me)
  me:broadcast("DATA", { value = value })
end

local reliable = algorithm {
  name = uniform and "majority_ack" or "eager", provides = "broadcast",
  assumes = { "reliable" },
  requests = { BROADCAST = { value = 0 } }, indications = { DELIVER = { value = 0 } },
  messages = { DATA = { "{value}", value = 0 } },
  state = { value = 0, has = per_node(false), delivered = false },
  on_request = { BROADCAST = function(me, m) hear(me, m.value) end },
  on_message = { DATA = function(me, m) hear(me, m.value); me.has[m.from] = true end },
  on_any = function(me) if me.has[me.id] then consider(me) end end,
}

property("agreement", "what a live node delivers, all live nodes deliver", function(run)
  local delivered, live = {}, 0
  for _, d in ipairs(run.DELIVER) do delivered[d.node] = true end
  for _, node in pairs(run.nodes) do if node.up then live = live + 1 end end
  local by_live = 0
  for id, node in pairs(run.nodes) do
    if node.up and delivered[id] then by_live = by_live + 1 end
  end
  if by_live > 0 and by_live < live then
    return by_live .. " of " .. live .. " live nodes delivered it"
  end
end)
property("uniform_agreement", "what any node delivers, all live nodes deliver", function(run)
  local delivered = {}
  for _, d in ipairs(run.DELIVER) do delivered[d.node] = true end
  for id, node in pairs(run.nodes) do
    if #run.DELIVER > 0 and node.up and not delivered[id] then
      return "node " .. run.DELIVER[1].node .. " has delivered it, node " .. id .. " never does"
    end
  end
end)

local nodes = param("nodes", 5)
local faults = { at(0, request(0, "BROADCAST", { value = 7 })) }
if die then
  assert(nodes >= 2, "nodes must be at least 2 with die = true")
  faults = {
    faults[1], drop("DATA", each(), { from = 1 }), drop("DATA", nth(2, nodes), { from = 0 }),
    when("DATA", crash(0), crash(1)),
  }
end
local is_safe = uniform and nodes > 3 -- the majority must survive
return scenario {
  nodes = nodes, duration = "60s", run = reliable {}, links = { latency = "1s" },
  faults = faults,
  expect = {
    agreement = "holds", no_creation = "holds", no_duplication = "holds",
    reliable_delivery = die and "any" or "holds",
    uniform_agreement = (is_safe or not die or nodes < 3) and "holds" or "violated",
  },
}
