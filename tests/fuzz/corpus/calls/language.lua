-- Does dasim survive random arguments for the functions of the language, and run their results?
local distributions = { fixed, uniform, exponential, normal, log_normal, pareto, weibull }
local actions = { set_links, crash, recover, join, pause, resume, slow, disk, cut, mend, partition,
  heal, step_clock, set_drift, request }
local faults = { at, every, when, chaos, drop, delay, duplicate, change }
local topologies = { ring, tree, grid, torus, random_graph, edges }
local others = { param, lock_clients, memory_clients, request_clients, programs, read, write, wait,
  process, link, nth, each, elect, kill, call, coordinator, role, random_node, last, sender, all,
  per_node, list, one_of, mutex.coordinator, election.bully, state, act, now, tostring }
local keys = { "from", "to", "lasts", "min", "max", "both", "loss", "latency", "hold", "think",
  "entries", "clients", "pick", "every", "down", "crash", "times", "until_", "election", "lease",
  "resource", "sent", "node", "burst", "reorder", "after_sends", "stable", "bandwidth", "queue" }
local cycle = {}
cycle.from = cycle
local constants = { 0, 1, 2, 3, -1, 0.5, 1 << 31, 1 << 32, math.maxinteger, math.mininteger, 0 / 0,
  1 / 0, true, false, "1ms", "5ms", "0ms", "-1s", "100%", "5%", "1B", "1B/s", "100000h", "GRANT",
  "ACQUIRE", "crash", "lost", "", ms, nobody, cycle, function() end, {}, { 0, 1 } }

local results = {} -- a list for each function
local function pick(values) return values[math.random(#values)] end
local function any_group() return pick { distributions, actions, faults, topologies, others } end
local function result_of(group) return pick(results[pick(group)] or { false }) or nil end
local function sometimes(value) return math.random(3) == 1 and value or nil end

local function argument()
  local kind = math.random(10)
  if kind == 1 then return { argument(), argument() } end
  if kind == 2 then return { [pick(keys)] = argument() } end
  return kind <= 6 and result_of(any_group()) or pick(constants)
end

for _ = 1, 400 do
  local called = pick(any_group())
  local arguments = { argument(), argument(), argument() }
  local works, result = pcall(called, table.unpack(arguments, 1, math.random(0, 3)))
  if works then
    results[called] = results[called] or {}
    table.insert(results[called], result)
  end
end

return scenario {
  nodes = 4, run = mutex.coordinator {}, duration = "50ms",
  workload = sometimes(result_of { lock_clients }) or lock_clients { think = "3ms" },
  links = { latency = sometimes(result_of(distributions)) },
  topology = sometimes(result_of(topologies)),
  faults = { at("2ms", result_of(actions) or heal()), result_of(faults) },
}
