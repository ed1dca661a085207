-- Does a run of a random protocol reach a state that the search calls unreachable?
--
-- `protocol` selects the handlers and the links. With `faults`, the seed of a run selects one loss,
-- one duplicate and one restart. The search has them as --faults instead.
local NODES, VALUES = 3, 4

local generator = param("protocol", 1) * 7919
local function draw(count) -- from 0 to count - 1, and the same for each seed
  generator = (generator * 1103515245 + 12345) % 2147483648
  return generator // 65536 % count
end

-- A handler is a list of steps. A message leads only to those with higher numbers, so runs end.
local function draw_steps(level)
  local steps, sends = {}, 0
  for i = 1, 3 + draw(4) do
    local kinds = { "store", "store", "remember", "sync", "send", "send", "stop" }
    local kind = i == 1 and "store" or kinds[1 + draw(#kinds)]
    if kind == "send" then sends = sends + 1 end
    if kind == "send" and (level == 2 or sends > 2 - level) then kind = "store" end
    steps[i] = { kind = kind, a = 1 + draw(3), b = draw(VALUES), to = draw(NODES) }
  end
  return steps
end

local function handler(level)
  local steps = draw_steps(level)
  return function(me, m)
    for _, step in ipairs(steps) do
      if step.kind == "store" then
        me.kept = (me.kept * step.a + step.b + me.volatile + m.value) % VALUES
      elseif step.kind == "remember" then
        me.volatile = (me.volatile + me.kept + step.a) % VALUES
      elseif step.kind == "sync" then
        me:sync()
      elseif step.kind == "send" then
        me:send((me.id + step.to) % NODES, level == 0 and "FIRST" or "SECOND", { value = me.kept })
      elseif me.kept == step.b then
        return
      end
    end
  end
end

local syncs_at_boot = draw(2) == 0
local protocol = algorithm {
  name = "random", provides = "service", requests = { GO = { value = 0 } },
  messages = { FIRST = { value = 0 }, SECOND = { value = 0 } },
  state = { volatile = 0 }, stable = { kept = 0 },
  on_boot = function(me) if syncs_at_boot then me:sync() end end,
  on_request = { GO = handler(0) },
  on_message = { FIRST = handler(1), SECOND = handler(2) },
}

local links = { latency = exponential("2ms"), fifo = draw(3) == 0 }
if draw(3) == 0 then links[1] = link(0, 1 + draw(2), { loss = "100%" }) end

local function random_crash()
  local options = {
    stable = math.random(2) == 1 and "kept" or "unsynced lost", lasts = math.random(4000) * us,
  }
  local moment = math.random(4)
  if moment == 1 then options.before_sync = true end
  if moment == 2 then options.after_sends = math.random(0, 1) end
  if moment == 3 then options.after_sends, options.immediately = math.random(2), true end
  return at(math.random(8000) * us, crash(math.random(0, NODES - 1), options))
end

local function random_faults()
  local messages = { "FIRST", "SECOND" }
  return {
    random_crash(),
    drop(messages[math.random(2)], nth(math.random(6))),
    duplicate(messages[math.random(2)], nth(math.random(6))),
  }
end

local cases = {}
for values = 0, VALUES * VALUES * VALUES - 1 do
  cases["kept " .. values] = function(run)
    local nodes = run.nodes
    return nodes[0].kept + VALUES * (nodes[1].kept + VALUES * nodes[2].kept) == values
  end
end

return scenario {
  nodes = NODES, run = protocol {}, links = links, duration = "1s", reach = cases,
  faults = {
    at("2ms", request(0, "GO", { value = 1 })), at("4ms", request(draw(NODES), "GO")),
    param("faults", false) and random_faults() or {},
  },
}
