-- An upper component makes requests for ever. Does the lower one serve them?
local service = param("service", "mutex")

-- Sends each request to all nodes, or to the next one and back.
local function lower(request, indication, is_echo)
  local fields = { value = 0, index = service == "consensus" and 0 or nil }
  local function copy(m) return { value = m.value, index = fields.index and m.index } end
  return algorithm {
    name = "lower", provides = service, messages = { M = fields, BACK = fields },
    requests = { [request] = fields }, indications = { [indication] = fields },
    on_request = { [request] = function(me, m)
      for node = 0, 2 do
        if not is_echo or node == (me.id + 1) % 3 then me:send(node, "M", copy(m)) end
      end
    end },
    on_message = {
      M = function(me, m)
        if is_echo then me:send((me.id + 2) % 3, "BACK", copy(m))
        else me:indicate(indication, copy(m)) end
      end,
      BACK = function(me, m) me:indicate(indication, copy(m)) end,
    },
  } {}
end

local below, request, answer
if service == "mutex" then
  below, request, answer = mutex.ricart_agrawala {}, "ACQUIRE", "GRANTED"
elseif service == "memory" then
  below, request, answer = memory.write_invalidate {}, "WRITE", "WRITE_DONE"
else
  request, answer = table.unpack(({ echo = { "ECHO", "ECHO_OK" },
    broadcast = { "BROADCAST", "DELIVER" }, consensus = { "PROPOSE", "DECIDE" } })[service])
  below = lower(request, answer, service == "echo")
end
local waits = service == "mutex" or service == "memory"
local requests = param("requests", 1000000)
local function ignore() end
local handlers = service == "memory" and { READ_DONE = ignore, WRITE_UNCERTAIN = ignore } or {}
handlers[answer] = waits and function(me) me:arm("next", "50ms") end or ignore

local upper = algorithm {
  name = "upper", uses = { service }, state = { count = 0 },
  on_boot = function(me) me:arm("next", "7ms") me:arm("beat", "100ms") end,
  on_timer = {
    beat = function(me) me:arm("beat", "100ms") end, -- the run always has events
    next = function(me)
      if service == "mutex" and me.count > 0 then me:request(service, "RELEASE", {}) end
      if me.count == requests then return end
      me.count = me.count + 1
      local value = me.count * 3 + me.id
      me:request(service, request, service == "mutex" and {} or
        { value = value, index = service == "consensus" and value or nil })
      if not waits then me:arm("next", "7ms") end
    end,
  },
  on_indication = handlers,
}

return scenario {
  nodes = param("nodes", 3), duration = "1s", links = { latency = "10ms" },
  settle = param("settle", "") ~= "" and param("settle", "") or nil,
  run = upper { [service] = below },
  faults = param("lose", false) and
    { at(param("at", "900ms"), set_links({ loss = "100%" }, { lasts = "80ms" })) } or {},
  expect = { [param("property", "every_request_granted")] = "holds" },
}
