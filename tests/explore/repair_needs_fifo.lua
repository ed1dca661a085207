-- Lamport's lock, but a node does not wait for the answers of the others. No message overtakes
-- another one in the run that shows it. The scenario keeps `fifo`, because the repaired lock can
-- send more messages.
-- explore --entries 1 | 1 | mutual_exclusion +violated
-- written | fifo = true
-- repaired | --set repaired=true
local repaired = param("repaired", false)
local function try(me)
  if not me.waits then return end
  for i = 0, me.nodes - 1 do
    local time, own = me.queue[i], me.queue[me.id]
    if i ~= me.id and repaired and me.heard[i] <= own then return end
    if i ~= me.id and time > 0 and (time < own or time == own and i < me.id) then return end
  end
  me.waits = false
  me:indicate("GRANTED")
end
local function hear(me, m)
  me.time, me.heard[m.from] = math.max(me.time, m.time) + 1, m.time
end
local lock = algorithm {
  name = "my_lamport", provides = "mutex", promises = { "mutual_exclusion" }, assumes = { "fifo" },
  messages = { REQUEST = { time = 0 }, REPLY = { time = 0 }, RELEASE = { time = 0 } },
  state = { time = 0, waits = false, queue = per_node(0), heard = per_node(0) },
  on_request = {
    ACQUIRE = function(me)
      me.time = me.time + 1
      me.waits, me.queue[me.id] = true, me.time
      me:broadcast("REQUEST", { time = me.time })
      try(me)
    end,
    RELEASE = function(me)
      me.time, me.queue[me.id] = me.time + 1, 0
      me:broadcast("RELEASE", { time = me.time })
    end,
  },
  on_message = {
    REQUEST = function(me, m)
      hear(me, m)
      me.queue[m.from] = m.time
      me:send(m.from, "REPLY", { time = me.time })
      try(me)
    end,
    REPLY = function(me, m) hear(me, m) try(me) end,
    RELEASE = function(me, m) hear(me, m) me.queue[m.from] = 0 try(me) end,
  },
}
return scenario {
  nodes = 2, run = lock {}, links = { latency = exponential("2ms"), fifo = true },
  workload = lock_clients { think = exponential("5ms"), hold = "1ms", entries = 5 },
}
