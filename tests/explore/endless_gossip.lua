-- Nodes that never stop do not hide that a final read is missing.
-- explore | 3 | exact_sum +not checked: .*no node has completed a read
-- explore --set random=true | 3 | exact_sum +not checked: .*no node has completed a read
-- explore --set period=200us | 3 | exact_sum +not checked: .*no node has completed a read
-- explore --set period=200us --set duration=1h | 3 | not checked: .*too many events
-- explore --set reads=true --set random=true | 0 | exact_sum +holds in all runs
-- explore --set reads=true --set period=200us | 0 | exact_sum +holds in all runs
-- explore --set reads=true --set period=200us --set duration=1h | 0 | exact_sum +holds in all runs
local random, period = param("random", false), param("period", "100ms")
local counter = algorithm {
  name = "counter", provides = "counter", promises = { "exact_sum" },
  requests = { ADD = { value = 0 }, READ = {} }, answers = { ADD = "ADD_OK", READ = "READ_OK" },
  indications = { ADD_OK = {}, READ_OK = { value = 0 } },
  messages = { GOSSIP = {} }, state = { sum = 0 },
  on_boot = function(me) me:arm("tick", period) end,
  on_timer = { tick = function(me)
    me:send(random and me:random(me.neighbours) or (me.id + 1) % me.nodes, "GOSSIP")
    me:arm("tick", period)
  end },
  on_request = {
    ADD = function(me, m) me.sum = me.sum + m.value me:indicate("ADD_OK") end,
    READ = function(me) me:indicate("READ_OK", { value = me.sum }) end,
  },
  on_message = { GOSSIP = function() end },
}

local faults = { at("1ms", request(0, "ADD", { value = 2 })) }
if param("reads", false) then faults[2] = at("500ms", request(0, "READ")) end
return scenario { nodes = 3, run = counter {}, duration = param("duration", "1s"), faults = faults }
