-- A search does not remember `lifetime`, but `id` is enough to show the violation.
-- explore | 1 | total_order +violated
local news = { value = { id = 0, lifetime = 0 * ms } }

local direct = algorithm {
  name = "direct", provides = "broadcast", promises = { "total_order" },
  requests = { BROADCAST = news }, indications = { DELIVER = news }, messages = { NEWS = news },
  on_request = { BROADCAST = function(me, m) me:send(all(), "NEWS", m) end },
  on_message = { NEWS = function(me, m) me:indicate("DELIVER", m) end },
}

local function broadcast(node)
  return request(node, "BROADCAST", { value = { id = node, lifetime = 5 * ms } })
end

return scenario {
  nodes = 2, run = direct {}, duration = "1s",
  faults = { at("1ms", broadcast(0)), at("500ms", broadcast(1)) },
}
