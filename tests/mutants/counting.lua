-- Do the properties of echoes, IDs, registers, transactions, streams, sets and counters find a bug?
-- For sets and counters, each node tells all others.
local property_name = param("property", "every_value_read")
local bug = param("bug", "none")

local echo = algorithm {
  name = "echo", provides = "echo",
  requests = { ECHO = { value = 0 } }, indications = { ECHO_OK = { value = 0 } },
  answers = { ECHO = "ECHO_OK" },
  state = { last = 0 },
  on_request = { ECHO = function(me, m)
    if (bug ~= "deaf" or m.value < 20) and (bug ~= "mute" or me.id ~= 2) then
      local value = m.value
      if bug == "late" then value = me.last end
      me:indicate("ECHO_OK", { value = value })
    end
    me.last = m.value
  end },
}

-- An ID is a number of the node and its own number.
local ids = algorithm {
  name = "ids", provides = "ids",
  requests = { GENERATE = {} }, indications = { GENERATE_OK = { value = 0 } },
  answers = { GENERATE = "GENERATE_OK" },
  state = { last = 0 },
  on_request = { GENERATE = function(me)
    if bug ~= "forgets" or me.last < 10 then me.last = me.last + 1 end
    local step = me.nodes
    if bug == "collides" then step = step - 1 end
    me:indicate("GENERATE_OK", { value = me.last * step + me.id })
  end },
}

local set = algorithm {
  name = "set", provides = "set",
  requests = { BROADCAST = { value = 0 }, READ = {} },
  indications = { BROADCAST_OK = { value = 0 }, READ_OK = { values = list(100, 0) } },
  answers = { BROADCAST = "BROADCAST_OK", READ = "READ_OK" },
  messages = { NEWS = { value = 0 } },
  state = { known = list(100, 0) },
  on_request = {
    BROADCAST = function(me, m)
      if bug ~= "loses" or m.value < 20 then me.known:add(m.value) end
      if bug ~= "forgets" or m.value ~= 7 then me:broadcast("NEWS", { value = m.value }) end
      me:indicate("BROADCAST_OK", { value = m.value })
    end,
    READ = function(me) me:indicate("READ_OK", { values = me.known }) end,
  },
  on_message = { NEWS = function(me, m)
    if bug == "repeats" or not me.known:find(m.value) then me.known:add(m.value) end
    if bug == "forges" and m.value == 7 then me.known:add(1007) end
  end },
}

local counter = algorithm {
  name = "counter", provides = "counter",
  requests = { ADD = { value = 0 }, READ = {} },
  indications = { ADD_OK = { value = 0 }, READ_OK = { value = 0 } },
  answers = { ADD = "ADD_OK", READ = "READ_OK" },
  messages = { TOTAL = { value = 0, change = 0 } },
  state = { totals = per_node(0) },
  on_request = {
    ADD = function(me, m)
      me.totals[me.id] = me.totals[me.id] + m.value
      me:broadcast("TOTAL", { value = me.totals[me.id], change = m.value })
      me:indicate("ADD_OK", { value = m.value })
    end,
    READ = function(me)
      local sum = 0
      for node = 0, me.nodes - 1 do sum = sum + me.totals[node] end
      me:indicate("READ_OK", { value = bug == "selfish" and me.totals[me.id] or sum })
    end,
  },
  on_message = { TOTAL = function(me, m)
    me.totals[m.from] = bug == "adds" and me.totals[m.from] + m.change or m.value
  end },
}

-- Node 0 has the register. The kind of a request: 0 read, 1 write, 2 compare and set.
local function ask(me, kind, old, new)
  me.asked = me.asked + 1
  me:send(0, "ASK", { number = me.asked, kind = kind, old = old, new = new })
end

local register = algorithm {
  name = "register", provides = "register",
  requests = { READ = {}, WRITE = { value = 0 }, CAS = { from = 0, to = 0 } },
  indications = { READ_OK = { value = 0 }, WRITE_OK = {}, CAS_OK = {}, CAS_FAILED = {} },
  answers = { READ = "READ_OK", WRITE = "WRITE_OK", CAS = { "CAS_OK", "CAS_FAILED" } },
  messages = {
    ASK = { number = 0, kind = 0, old = 0, new = 0 },
    ANSWER = { number = 0, kind = 0, value = 0, good = 0 },
  },
  state = { value = -1, seen = -1, asked = 0, answered = 0, last = per_node(0) },
  on_request = {
    READ = function(me)
      if bug == "stale" and me.seen >= 0 then
        me:indicate("READ_OK", { value = me.seen })
      else
        ask(me, 0, 0, 0)
      end
    end,
    WRITE = function(me, m) ask(me, 1, 0, m.value) end,
    CAS = function(me, m) ask(me, 2, m.from, m.to) end,
  },
  on_message = {
    ASK = function(me, m)
      if m.number <= me.last[m.from] then return end -- it has arrived twice
      me.last[m.from] = m.number
      local is_equal = me.value == m.old or bug == "blind" and me.value > 2
      local good = m.kind == 1 or m.kind == 2 and is_equal
      if good then me.value = m.new end
      local answer = { number = m.number, kind = m.kind, value = me.value, good = good and 1 or 0 }
      me:send(m.from, "ANSWER", answer)
    end,
    ANSWER = function(me, m)
      if m.number <= me.answered then return end
      me.answered = m.number
      me.seen = m.value
      if m.kind == 0 then
        me:indicate("READ_OK", { value = m.value })
      elseif m.kind == 1 then
        me:indicate("WRITE_OK")
      else
        me:indicate(m.good == 1 and "CAS_OK" or "CAS_FAILED")
      end
    end,
  },
}

-- Node 0 has all lists. A transaction has two numbers for each operation: the key, and what is
-- appended, or 0 to read. With the bug "splits", each operation is sent alone.
local function send_rest(me)
  local count = bug == "splits" and 2 or #me.rest
  me.asked = me.asked + 1
  me:send(0, "ASK", { number = me.asked, values = me.rest:remove(1, count) })
end

local transactions = algorithm {
  name = "transactions", provides = "transactions",
  requests = { TXN = { values = list(8, 0) } },
  indications = { TXN_OK = { values = list(400, 0) } },
  answers = { TXN = "TXN_OK" },
  messages = {
    ASK = { number = 0, values = list(8, 0) }, ANSWER = { number = 0, values = list(400, 0) },
  },
  state = {
    lists = list(500, { key = 0, value = 0, from = nobody }),
    rest = list(8, 0), read = list(400, 0), asked = 0, answered = 0, last = per_node(0),
  },
  on_request = { TXN = function(me, m)
    me.rest, me.read = m.values, {}
    send_rest(me)
  end },
  on_message = {
    ASK = function(me, m)
      if m.number <= me.last[m.from] then return end -- it has arrived twice
      me.last[m.from] = m.number
      local read = {}
      for i = 1, #m.values, 2 do
        local key, value, found = m.values[i], m.values[i + 1], {}
        if value > 0 then
          me.lists:add({ key = key, value = value, from = m.from })
        else
          for _, e in ipairs(me.lists) do
            if e.key == key then found[#found + 1] = e.value end
          end
          local newest = me.lists[#me.lists]
          if bug == "misses" and #found > 0 and newest.key == key and newest.from ~= m.from then
            found[#found] = nil
          end
          read[#read + 1] = #found
          table.move(found, 1, #found, #read + 1, read)
        end
      end
      me:send(m.from, "ANSWER", { number = m.number, values = read })
    end,
    ANSWER = function(me, m)
      if m.number <= me.answered then return end
      me.answered = m.number
      for _, value in ipairs(m.values) do me.read:add(value) end
      if #me.rest > 0 then
        send_rest(me)
      else
        me:indicate("TXN_OK", { values = me.read })
      end
    end,
  },
}

-- Node 0 has all messages of three streams, and what was committed.
local function ask_node_0(me, request, values)
  me.asked = me.asked + 1
  me:send(0, "ASK", { number = me.asked, request = request, values = values })
end

local function answer_stream(me, m)
  if m.request == "send" then
    local offset = 0
    for _, e in ipairs(me.sent) do
      if e.stream == m.values[1] then offset = offset + 1 end
    end
    me.sent:add({ stream = m.values[1], offset = offset, value = m.values[2] })
    return { offset }
  elseif m.request == "poll" then
    local found = {}
    for _, e in ipairs(me.sent) do
      local is_new = e.offset >= m.values[e.stream + 1] or bug == "repeats" and e.offset == 0
      local is_lost = bug == "forgets" and e.value == 7 or bug == "truncates" and e.offset > 3
      if is_new and not is_lost and not (bug == "selfish" and m.from ~= me.id) then
        table.move({ e.stream, e.offset, e.value }, 1, 3, #found + 1, found)
      end
    end
    return found
  elseif m.request == "commit" then
    me.committed = m.values
  end
  return me.committed
end

local stream_request = one_of("send", "poll", "commit", "committed")

local streams = algorithm {
  name = "streams", provides = "streams",
  requests = {
    SEND = { stream = 0, value = 0 }, POLL = { values = list(8, 0) },
    COMMIT = { values = list(8, 0) }, COMMITTED = {},
  },
  indications = {
    SEND_OK = { value = 0 }, POLL_OK = { values = list(300, 0) },
    COMMIT_OK = {}, COMMITTED_OK = { values = list(8, 0) },
  },
  answers = {
    SEND = "SEND_OK", POLL = "POLL_OK", COMMIT = "COMMIT_OK", COMMITTED = "COMMITTED_OK",
  },
  messages = {
    ASK = { number = 0, request = stream_request, values = list(8, 0) },
    ANSWER = { number = 0, request = stream_request, values = list(300, 0) },
  },
  state = {
    sent = list(100, { stream = 0, offset = 0, value = 0 }), committed = list(8, 0),
    asked = 0, answered = 0, last = per_node(0),
  },
  on_request = {
    SEND = function(me, m) ask_node_0(me, "send", { m.stream, m.value }) end,
    POLL = function(me, m) ask_node_0(me, "poll", m.values) end,
    COMMIT = function(me, m) ask_node_0(me, "commit", m.values) end,
    COMMITTED = function(me) ask_node_0(me, "committed", {}) end,
  },
  on_message = {
    ASK = function(me, m)
      if m.number <= me.last[m.from] then return end -- it has arrived twice
      me.last[m.from] = m.number
      local values = answer_stream(me, m)
      me:send(m.from, "ANSWER", { number = m.number, request = m.request, values = values })
    end,
    ANSWER = function(me, m)
      if m.number <= me.answered then return end
      me.answered = m.number
      local is_sent, is_done = m.request == "send", m.request == "commit"
      local argument = is_sent and { value = m.values[1] } or { values = m.values }
      me:indicate(m.request:upper() .. "_OK", not is_done and argument or nil)
    end,
  },
}

local algorithms = {
  echo_repeats = echo, unique_ids = ids, every_value_read = set, exact_sum = counter,
  atomic_register = register, read_committed = transactions, serializable = transactions,
  snapshot_isolation = transactions, strictly_serializable = transactions,
  polls_in_order = streams, polls_catch_up = streams,
  every_request_answered = echo,
}

local expect = { every_request_answered = bug == "deaf" and "violated" or "holds" }
expect[property_name] = param("verdict", "holds")

return scenario {
  nodes = 4, run = algorithms[property_name] {},
  links = { latency = uniform("1ms", "9ms"), duplicate = "5%", fifo = true },
  workload = request_clients {
    think = exponential("20ms"), requests = 15, reads = "20%", negative = true,
  },
  expect = expect,
}
