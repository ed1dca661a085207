-- A server that forgets to unlock then polls a mutex that it holds itself.
-- explore | 1 | every_process_ends +violated
-- explore --set type=errorcheck | 1 | every_process_ends +violated
-- explore --set unlocks=true | 0 | every_process_ends +holds in all runs
-- explore --set unlocks=true --set type=recursive | 0 | every_process_ends +holds in all runs
local kind, unlocks = param("type", "normal"), param("unlocks", false)

local function server(p)
  p:serve()
  local m = p:mutex("m", { type = kind })
  if kind == "recursive" then p:lock(m) end
  while true do
    if p:try_lock(m) and unlocks then p:unlock(m) end
    p:sleep("1ms")
  end
end

return scenario {
  nodes = 1, run = channel.shared_memory {}, duration = "100ms", processes = { process(0, server) },
}
