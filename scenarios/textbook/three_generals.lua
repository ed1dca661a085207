-- How many generals does it take to agree in spite of one traitor?
--
-- The commander orders an attack; each lieutenant tells the others what he was ordered, and follows
-- the majority of what he has heard (retreat if there is none; a message that is missing after two
-- rounds counts as retreat). All are honest here: the fault changes what lieutenant 2 says to
-- lieutenant 1 on its way. With three generals, 1 cannot know who lies; with four he can. If the
-- commander is the traitor (`traitor = 0`), the lieutenants still agree. Lamport, Shostak and
-- Pease, 1982, algorithm OM(1).
local nodes = param("nodes", 3, "generals, the commander included")
local attack = param("attack", true, "the order; false: retreat")
local traitor = param("traitor", 2, "the general who lies to lieutenant 1: 2, or the commander 0")
assert(nodes >= 3, "nodes must be at least 3")
assert(traitor == 0 or traitor == 2, "traitor must be 0 or 2")

local function decide(me)
  me.decided = true
  me:disarm("rounds")
  me:indicate("DECIDE", { attack = 2 * me.attack:count() > me.nodes - 1 })
end

local oral_messages = algorithm {
  name = "oral_messages", provides = "consensus",
  requests = { ORDER = { attack = false } }, indications = { DECIDE = { attack = false } },
  messages = {
    ORDERED = { "attack: {attack}", attack = false },
    TOLD = { "he ordered me to attack: {attack}", attack = false },
  },
  state = { heard = per_node(false), attack = per_node(false), decided = false },
  on_boot = function(me) if me.id > 0 then me:arm("rounds", "3s") end end,
  on_timer = { rounds = decide },
  on_request = { ORDER = function(me, m)
    me:broadcast("ORDERED", { attack = m.attack })
    me:indicate("DECIDE", { attack = m.attack })
  end },
  on_message = {
    ORDERED = function(me, m)
      me.heard[m.from], me.attack[m.from] = true, m.attack
      for _, node in ipairs(me.neighbours) do
        if node ~= m.from then me:send(node, "TOLD", { attack = m.attack }) end
      end
    end,
    TOLD = function(me, m) me.heard[m.from], me.attack[m.from] = true, m.attack end,
  },
  on_any = function(me)
    if me.heard:count() == me.nodes - 1 and not me.decided then decide(me) end
  end,
}

local statement = "every loyal general does what the loyal commander orders"
property("loyal_generals_obey", statement, function(run)
  local decided = {}
  for _, d in ipairs(run.DECIDE) do
    decided[d.node] = true
    if traitor ~= 0 and d.node ~= traitor and d.attack ~= run.ORDER[1].attack then
      return "general " .. d.node .. " does not", d
    end
  end
  for id, node in pairs(run.nodes) do
    if #run.ORDER > 0 and id ~= traitor and node.up and not decided[id] then
      return "general " .. id .. " has not decided"
    end
  end
end)
property("loyal_lieutenants_agree", "all loyal lieutenants do the same", function(run)
  local first
  for _, d in ipairs(run.DECIDE) do
    if d.node ~= 0 and d.node ~= traitor then
      first = first or d
      if d.attack ~= first.attack then
        return "lieutenants " .. first.node .. " and " .. d.node .. " differ", d
      end
    end
  end
end)

local lie = traitor == 0 and "ORDERED" or "TOLD"
local can_obey = nodes > 3 or traitor == 0 or not attack
return scenario {
  nodes = nodes, duration = "9s", run = oral_messages {}, links = { latency = "1s" },
  faults = {
    at(0, request(0, "ORDER", { attack = attack })),
    change(lie, nth(1), { attack = not attack }, { from = traitor, to = 1 }),
  },
  expect = { loyal_generals_obey = can_obey and "holds" or "violated" },
}
