-- Does a verdict stay the same if the run gets much more time at its end?
--
-- The seed determines the algorithm, the network and the faults. Delays and timers range from
-- milliseconds to minutes, so that much is still pending when the clients end.

local name = param("algorithm", "counter", "one of those that the file `run` lists")
local has_more_time = param("more_time", false, "give the run a very long `settle`")

local function some(list) return list[math.random(#list)] end
local function chance(percent) return math.random(100) <= percent end

local nodes = math.random(3, 5)
local last = nodes - 1
local period = some { "200ms", "1s", "3s" }
local has_duration = chance(50)
local faults = {}
local function fault(time, action) faults[#faults + 1] = at(time, action) end

-- Each node counts its own additions and passes on its count: once, again and again, or until the
-- others have acknowledged it. With the bug, the count of node 1 is never accepted.
local function counter()
  local style, has_bug = some { "once", "gossip", "retry" }, chance(20)
  local function pass_on(me)
    for node = 0, last do
      if node ~= me.id and (style ~= "retry" or me.acknowledged[node] < me.counts[me.id]) then
        me:send(node, "NEWS", { value = me.counts[me.id] })
        if style ~= "once" then me:arm("again", period) end
      end
    end
  end
  return algorithm {
    name = "counter", provides = "counter", promises = { "exact_sum" },
    requests = { ADD = { value = 0 }, READ = {} },
    indications = { ADD_OK = {}, READ_OK = { value = 0 } },
    answers = { ADD = "ADD_OK", READ = "READ_OK" },
    messages = { NEWS = { value = 0 }, ACK = { value = 0 } },
    state = { counts = per_node(0), acknowledged = per_node(0) },
    on_request = {
      ADD = function(me, m)
        me.counts[me.id] = me.counts[me.id] + m.value
        me:indicate("ADD_OK")
        pass_on(me)
      end,
      READ = function(me)
        local sum = 0
        for node = 0, last do sum = sum + me.counts[node] end
        me:indicate("READ_OK", { value = sum })
      end,
    },
    on_message = {
      NEWS = function(me, m)
        if not (has_bug and m.from == 1) then
          me.counts[m.from] = math.max(me.counts[m.from], m.value)
        end
        if style == "retry" then me:send(m.from, "ACK", { value = m.value }) end
      end,
      ACK = function(me, m)
        me.acknowledged[m.from] = math.max(me.acknowledged[m.from], m.value)
      end,
    },
    on_timer = { again = pass_on },
  } {}, request_clients { think = exponential("200ms"), requests = 4, reads = "20%" }, "NEWS"
end

-- Each node relays a new value, immediately or after a timer. With the bug, the last node delivers
-- every copy that it receives.
local function broadcast()
  local is_lazy, has_bug = chance(50), chance(20)
  local function relay(me)
    while #me.unsent > 0 do me:broadcast("NEWS", { value = me.unsent:remove(1) }) end
  end
  local function learn(me, m)
    local is_new = not me.known:find(m.value)
    if is_new or (has_bug and me.id == last) then me:indicate("DELIVER", { value = m.value }) end
    if not is_new then return end
    me.known:add(m.value)
    me.unsent:add(m.value)
    if is_lazy then me:arm("relay", period) else relay(me) end
  end
  for value = 1, math.random(3) do
    fault(some { "10ms", "600ms" }, request(math.random(0, last), "BROADCAST", { value = value }))
  end
  return algorithm {
    name = "relay", provides = "broadcast", promises = { "reliable_delivery", "no_duplication" },
    requests = { BROADCAST = { value = 0 } }, indications = { DELIVER = { value = 0 } },
    messages = { NEWS = { value = 0 } }, state = { known = list(3, 0), unsent = list(3, 0) },
    on_request = { BROADCAST = learn }, on_message = { NEWS = learn }, on_timer = { relay = relay },
  } {}, nil, "NEWS"
end

local function lock(run)
  local hold = some { "5ms", "2s" }
  return run, lock_clients { think = exponential("100ms"), hold = hold, entries = 3 }
end

local function shared_memory(run)
  return run, memory_clients { think = exponential("100ms"), accesses = 4, writes = "50%" }
end

local function leader_election(run)
  fault("10ms", elect(0))
  if chance(40) then fault("300ms", crash(last)) end
  return run
end

-- A fault ends near the end of the `duration`, and the scenario gives a `settle` that is about as
-- long as the timeouts.
local function hurried_election()
  local lasts, node = { lasts = math.random(10, 60) .. "ms" }, math.random(0, last)
  fault(math.random(30, 99) .. "ms", some {
    partition({ node }, lasts), partition({ 0, 1 }, lasts), cut(last, 0, lasts),
    pause(node, lasts), crash(node, lasts),
  })
  return scenario {
    nodes = nodes, faults = faults, duration = "100ms",
    run = election.bully {
      timeout = some { "10ms", "30ms", "100ms" },
      failure_detector = failure_detector.heartbeat { interval = "5ms", timeout = "20ms" },
    },
    settle = has_more_time and "1s" or some { "10ms", "50ms", "100ms" },
  }
end

local run, workload, message
if name == "short_settle" then
  return hurried_election()
elseif name == "counter" then
  run, workload, message = counter()
elseif name == "broadcast" then
  run, workload, message = broadcast()
elseif name == "bully" or name == "chang_roberts" then
  run = leader_election(election[name] {})
elseif name == "heartbeats" then
  run = leader_election(election.bully { failure_detector = failure_detector.heartbeat {} })
elseif name == "raft" then
  run, workload = shared_memory(memory.replicated { log = log.raft {} })
elseif name == "write_update" or name == "write_invalidate" then
  run, workload = shared_memory(memory[name] {})
elseif name == "elected_coordinator" then
  run, workload = lock(mutex.coordinator { election = election.bully {} })
else
  run, workload = lock(mutex[name] {})
end

for _ = 1, some { 0, 0, 1, 1, 2 } do
  local node = math.random(0, last)
  local lasts = { lasts = some { "50ms", "20s", false } or nil }
  if message and chance(30) then
    faults[#faults + 1] = delay(message, nth(math.random(6)), some { "5s", "40s", "100s", "10min" })
  else
    fault(some { "5ms", "100ms", "500ms", "900ms" }, some {
      pause(node, lasts), crash(node, lasts), partition({ node }, { lasts = lasts.lasts or "1h" }),
      slow(node, some { "10ms", "1s", "5s" }, lasts),
    })
  end
end

-- With heartbeats, a rare long delay can start an election at any time, however long the run is.
local latencies = { "1ms", "10ms", exponential("10ms"), "100ms", "3s", uniform("1s", "8s"), "20s" }
local service_times = { "1ms", "20ms" }
if name ~= "heartbeats" then
  table.insert(service_times, exponential("50ms"))
  table.insert(latencies, exponential("200ms"))
  table.insert(latencies, pareto("5ms", 1.1))
end

-- Heartbeats never stop, so each second costs hundreds of events.
local long_settle = (name == "heartbeats" or name == "raft") and "200s" or "1000s"
local topology = chance(40) and some { line(), ring(), star() } or nil

return scenario {
  nodes = nodes, run = run, workload = workload, faults = faults,
  topology = topology, routing = topology and "shortest",
  links = {
    latency = some(latencies), fifo = chance(50),
    bandwidth = chance(20) and some { "100B/s", "10kB/s" } or nil,
  },
  service_time = chance(25) and some(service_times) or nil,
  clocks = chance(25) and { drift = uniform("-1%", "1%") } or nil,
  duration = (has_duration or not workload) and some { "1s", "3s" } or nil,
  settle = has_more_time and long_settle or nil,
  events = 300000,
}
