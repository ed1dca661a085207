-- Does every node notice which nodes have crashed?
local limit = 4 -- a node is suspected if nothing arrives from it for 4 periods
--< algorithm

local new_name = algorithm {
  name = "new_name", title = "nodes that are silent are suspected", provides = "failure_detector",
  assumes = { "eventually_timely" }, -- otherwise a slow node looks like a crashed one

  messages = { ALIVE = "I am up" }, -- the text is for the HTML page
  state = {
    silent = per_node(0), -- for how many periods nothing has arrived from each node
    has_recovered = false,
  },

  on_boot = function(me, recovering)
    me.has_recovered = recovering
    me:arm("period", "50ms")
  end,

  on_timer = {
    period = function(me)
      me:broadcast("ALIVE")
      for node = 0, me.nodes - 1 do
        if node ~= me.id then
          me.silent[node] = me.silent[node] + 1
          if me.silent[node] == limit then me:indicate("SUSPECT", { peer = node }) end
        end
      end
      me:arm("period", "50ms")
    end,
  },

  on_message = {
    ALIVE = function(me, m)
      if me.silent[m.from] >= limit then me:indicate("RESTORE", { peer = m.from }) end
      me.silent[m.from] = 0
    end,
  },
}
--> algorithm

-- What must hold. The function returns nothing, or the reason why it does not hold. run.nodes has
-- the states of the nodes at the end.
property("finds_crashes", "at the end, all live nodes suspect exactly the nodes that are down",
  function(run)
    for i, node in pairs(run.nodes) do
      for j, other in pairs(run.nodes) do
        if node.up and i ~= j and other.up == (node.silent[j] >= limit) then
          return "node " .. i .. " is wrong about node " .. j
        end
      end
    end
  end)

-- The states are not enough: the component above knows only the indications. run.history has no
-- crashes, so the reports of a node from before its own crash count, too.
property("reports_crashes",
  "live nodes have reported all nodes that are down; those that never crashed report no others",
  function(run)
    local reported = {}
    for i in pairs(run.nodes) do reported[i] = {} end
    for _, e in ipairs(run.history) do
      if e.peer == e.node then return "node " .. e.node .. " reports itself", e end
      reported[e.node][e.peer] = e.name == "SUSPECT"
    end
    for i, node in pairs(run.nodes) do
      for j, other in pairs(run.nodes) do
        if node.up and not other.up and not reported[i][j] then
          return "node " .. i .. " has not reported node " .. j
        end
        -- A crash ends the suspicions of a node without a RESTORE.
        if node.up and other.up and reported[i][j] and not node.has_recovered then
          return "node " .. i .. " has not restored node " .. j
        end
      end
    end
  end)

return scenario {
  nodes = 5,
  run = new_name {},
  links = { latency = exponential("2ms") },
  faults = { at("300ms", crash(3)), at("500ms", crash(1, { lasts = "400ms" })) },
  duration = "2s",
  settle = "5s", -- the time that the detector gets after the `duration`
}
