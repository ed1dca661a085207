-- Each invariant has the opposite case of `reach`. A request passes two components, and several
-- things happen at the same instant: requests, faults, and messages of a node to itself.
local lower = algorithm {
  name = "lower", provides = "spread", requests = { PUT = {} }, indications = { GOT = {} },
  messages = { NEWS = {} }, state = { puts = 0, news = 0 }, stable = { all = 0 },
  on_request = {
    PUT = function(me) me.puts = me.puts + 1 me:broadcast("NEWS") me:send(me.id, "NEWS") end,
  },
  on_message = {
    NEWS = function(me) me.news = me.news + 1 me.all = me.all + 1 me:indicate("GOT") end,
  },
}
local upper = algorithm {
  name = "upper", provides = "counter", uses = { "spread" }, requests = { ADD = {} },
  state = { adds = 0, got = 0 },
  on_request = { ADD = function(me) me.adds = me.adds + 1 me:request("spread", "PUT") end },
  on_indication = { GOT = function(me) me.got = me.got + 1 end },
}

local function sum(run, field)
  local total = 0
  for _, node in pairs(run.nodes) do total = total + (node[field] or 0) end
  return total
end

local cases = {}
local function never(name, is_so)
  cases[name] = is_so
  property(name, "it is never so", function(run) return is_so(run) and "it is so" or nil end,
    { at = "any" })
end
for count = 1, 20 do
  never("adds_" .. count, function(run) return sum(run, "adds") == count end)
  never("got_" .. count, function(run) return sum(run, "got") == 3 * count end)
  never("all_" .. count, function(run) return sum(run, "all") == 4 * count end)
end
for id = 0, 3 do
  never("down_" .. id, function(run) return not run.nodes[id].up end)
  never("back_" .. id, function(run)
    return run.nodes[id].up and run.nodes[id].all > run.nodes[id].news
  end)
end
never("half_finished", function(run)
  return sum(run, "adds") ~= sum(run, "puts") or sum(run, "got") ~= sum(run, "news")
end)

local faults = {
  requests = {},
  crashes = { every("25ms", crash(random_node(), { lasts = "10ms" })),
              at("30ms", crash(0)), at("30ms", recover(0)) },
  pauses = { every("15ms", pause(random_node(), { lasts = "20ms" })) },
  broadcasts = { at("15ms", crash(1, { after_sends = 1 })), at("45ms", recover(1)),
                 when("NEWS", { to = 2 }, crash(2, { lasts = "5ms" })) },
  late = { at("33ms", join(3)) },
}
local kind = param("faults", "requests")
local chosen = faults[kind]
chosen[#chosen + 1] = every("10ms", request(0, "ADD"), request(1, "ADD"))
chosen[#chosen + 1] = every("20ms", request(2, "ADD"))

return scenario {
  nodes = 4, late = kind == "late" and { 3 } or nil, run = upper { spread = lower {} },
  duration = "100ms", links = { latency = uniform("1ms", "8ms") }, faults = chosen, reach = cases,
}
