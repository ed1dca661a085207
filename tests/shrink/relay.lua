-- Node 0 cannot reach node 2, and crashes. Only a relay can deliver its message.
local relay = param("relay", false)

local function deliver(me, value)
  if me.value ~= 0 then return end
  me.value = value
  me:indicate("DELIVER", { value = value })
end

local stubborn = algorithm {
  name = "stubborn", provides = "broadcast",
  requests = { BROADCAST = { value = 0 } }, indications = { DELIVER = { value = 0 } },
  messages = { DATA = { value = 0 }, ACK = {}, PING = {} },
  state = { value = 0, has = per_node(false) },
  on_boot = function(me) me:broadcast("PING") end,
  on_request = { BROADCAST = function(me, m) deliver(me, m.value) me:arm("send", "1ms") end },
  on_timer = { send = function(me)
    for id = 0, me.nodes - 1 do
      if id ~= me.id and not me.has[id] then
        me:send(id, "DATA", { value = me.value })
        me:arm("send", "50ms")
      end
    end
  end },
  on_message = {
    DATA = function(me, m)
      me:send(m.from, "ACK")
      me.has[m.from] = true
      if relay and me.value == 0 then me:arm("send", "1ms") end
      deliver(me, m.value)
    end,
    ACK = function(me, m) me.has[m.from] = true end,
    PING = function() end,
  },
}

property("same_value", "all live nodes have the same value", function(run)
  local value
  for id, node in pairs(run.nodes) do
    value = value or node.up and node.value
    if node.up and node.value ~= value then return "node " .. id .. " has " .. node.value end
  end
end)

local faults = { at("10ms", request(0, "BROADCAST", { value = 7 })), at("30ms", crash(0)) }
faults[#faults + 1] = param("cut", false) and at(0, cut(0, 2))
  or drop("DATA", each(), { from = 0, to = 2 })
if param("lossy", false) then -- between two nodes that work
  faults[#faults + 1] = drop("PING", nth(1), { from = 1, to = 3 })
end
return scenario { nodes = 4, run = stubborn {}, duration = "1s", settle = "5s", faults = faults }
