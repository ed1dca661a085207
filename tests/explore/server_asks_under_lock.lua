-- The cache holds the mutex while it asks the store, which needs the mutex to answer.
-- explore --set locks=true | 3 | every_process_ends +inconclusive
-- explore --set locks=false | 0 | every_process_ends +holds
local locks = param("locks", true)
local function store(p)
  p:serve()
  local m, listener = p:mutex("m"), p:socket("unix", "stream")
  p:bind(listener, "store")
  p:listen(listener, 8)
  local s = p:accept(listener)
  p:read(s)
  if locks then p:lock(m) end
  p:write(s, "value")
end

local function cache(p)
  p:serve()
  local m, s = p:mutex("m"), p:socket("unix", "stream")
  while not p:connect(s, "store") do p:sleep("1ms") end
  p:lock(m)
  p:write(s, "get")
  p:read(s)
  p:unlock(m)
end

return scenario {
  nodes = 1,
  run = { channel.socket {}, channel.shared_memory {} },
  processes = { process(0, { name = "store" }, store), process(0, { name = "cache" }, cache) },
}
