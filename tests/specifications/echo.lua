-- Does an echo build a spanning tree? Node 0 starts it, and all nodes are neighbours.
--
-- Echo.tla describes it, by S. Merz. Each node goes through three labels of PlusCal.
local START, RECEIVE, ANSWER = 0, 1, 2

local function waits(me)
  return me.label == RECEIVE and me.received < me.nodes - 1
end

local function enable(me)
  if me.label <= ANSWER and not waits(me) then me:arm("step", 0) else me:disarm("step") end
end

local echo = algorithm {
  name = "echo",
  messages = { EXPLORE = "builds the tree", CHILD = "the sender is a child of the receiver" },
  state = { label = START, received = 0, parent = nobody, children = per_node(false) },
  on_boot = enable,
  on_any = enable,
  on_timer = {
    step = function(me)
      if me.label == START and me.id == 0 then me:broadcast("EXPLORE") end
      if me.label == ANSWER and me.id > 0 then me:send(me.parent, "CHILD") end
      me.label = me.label + 1
    end,
  },
  accepts = { EXPLORE = waits, CHILD = waits },
  on_message = {
    EXPLORE = function(me, m)
      me.received = me.received + 1
      if me.id == 0 or me.received > 1 then return end
      me.parent = m.from
      for node = 0, me.nodes - 1 do
        if node ~= me.id and node ~= m.from then me:send(node, "EXPLORE") end
      end
    end,
    CHILD = function(me, m)
      me:check(me.id == 0 or me.received > 0, "the first message is EXPLORE")
      me.received = me.received + 1
      me.children[m.from] = true
    end,
  },
}

return scenario { nodes = 3, run = echo {}, duration = "1s" }
