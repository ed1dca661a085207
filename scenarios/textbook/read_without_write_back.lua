-- Can a later read see an older value, although each read asks a majority?
--
-- The write of node 0 has reached only itself when node 1 reads 7; node 2 then asks a majority that
-- has not heard of it. With `write_back = true`, a read first stores what it has found at a
-- majority, and costs as much as a write more. Attiya, Bar-Noy and Dolev, 1995.
local write_back = param("write_back", false, "a read stores what it returns at a majority")

local function ask_all(me, name, fields)
  me.call, me.answers = me.call + 1, {}
  fields.call = me.call
  me:send(all(), name, fields)
end

local register = algorithm {
  name = "abd", provides = "register",
  requests = { WRITE = { value = 0 }, READ = {} },
  indications = { WRITE_DONE = {}, READ_DONE = { value = 0 } },
  answers = { WRITE = "WRITE_DONE", READ = "READ_DONE" },
  messages = {
    QUERY = { "what do you have?", call = 0 }, VALUE = { "{value}", call = 0, time = 0, value = 0 },
    UPDATE = { "store {value}", call = 0, time = 0, value = 0 }, DONE = { "stored", call = 0 },
  },
  stable = { time = 0, value = 0, call = 0, writes = 0 }, -- no number is used again after a crash
  state = { answers = per_node(false), reads = false, newest = 0, found = 0 },
  on_request = {
    WRITE = function(me, m)
      me.reads, me.writes = false, me.writes + 1
      ask_all(me, "UPDATE", { time = me.writes, value = m.value })
    end,
    READ = function(me) me.reads, me.newest, me.found = true, 0, 0; ask_all(me, "QUERY", {}) end,
  },
  on_message = {
    QUERY = function(me, m)
      me:send(m.from, "VALUE", { call = m.call, time = me.time, value = me.value })
    end,
    UPDATE = function(me, m)
      if m.time > me.time then me.time, me.value = m.time, m.value end
      me:send(m.from, "DONE", { call = m.call })
    end,
    VALUE = function(me, m)
      if m.call ~= me.call then return end
      me.answers[m.from] = true
      if m.time > me.newest then me.newest, me.found = m.time, m.value end
      if me.answers:count() < me.majority then return end
      if write_back then
        ask_all(me, "UPDATE", { time = me.newest, value = me.found })
      else
        me.call = me.call + 1
        me:indicate("READ_DONE", { value = me.found })
      end
    end,
    DONE = function(me, m)
      if m.call ~= me.call then return end
      me.answers[m.from] = true
      if me.answers:count() < me.majority then return end
      me.call = me.call + 1
      if me.reads then
        me:indicate("READ_DONE", { value = me.found })
      else
        me:indicate("WRITE_DONE")
      end
    end,
  },
}

-- Only one node may write, so the order of its writes says which value is older. A read is later
-- than another one if it begins after the end of that one.
property("no_old_value", "a later read never returns an older value", function(run)
  local writes = { [0] = { value = 0, record = 0 } } -- by value
  local newest, newest_at_start = writes[0], {}
  for _, e in ipairs(run.history) do
    if e.name == "WRITE" then writes[e.value] = e end
    if e.name == "READ" then newest_at_start[e.node] = newest end
    if e.name == "READ_DONE" then
      local found, before = writes[e.value], newest_at_start[e.node]
      if not found or found.record < before.record then
        return "node " .. e.node .. " reads " .. e.value .. " after " .. before.value, e
      end
      if found.record > newest.record then newest = found end
    end
  end
end)

return scenario {
  nodes = 3, duration = "60s", run = register {},
  links = { latency = "1s", link(0, 2, { latency = "20s", both = true }),
            link(1, 2, { latency = "1500ms", both = true }) },
  faults = {
    at(0, request(0, "WRITE", { value = 7 })), delay("UPDATE", nth(1), "19s", { from = 0, to = 1 }),
    at("1s", request(1, "READ")), at("8s", request(2, "READ")),
  },
  expect = { no_old_value = write_back and "holds" or "violated" },
}
