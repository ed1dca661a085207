-- Push gossip reaches all nodes with probability 1. Only the same draws for ever leave a node out.
-- explore | 3 | ^This proves nothing: these steps repeat only as long as the algorithm draws
local function learn(me, m)
  if me.value ~= 0 then return end
  me.value = m.value
  me:indicate("DELIVER", m)
  me:arm("push", "10ms")
end
local gossip = algorithm { name = "gossip", provides = "broadcast",
  promises = { "reliable_delivery" }, state = { value = 0 },
  requests = { BROADCAST = { value = 0 } }, indications = { DELIVER = { value = 0 } },
  messages = { NEWS = { value = 0 } },
  on_request = { BROADCAST = learn }, on_message = { NEWS = learn },
  on_timer = { push = function(me)
    me:send((me.id + me:random(2)) % 3, "NEWS", { value = me.value })
    me:arm("push", "10ms")
  end } }
return scenario { nodes = 3, run = gossip {}, duration = "1s",
  faults = { at(0, request(0, "BROADCAST", { value = 1 })) } }
