-- A process that serves need not end, but the others must.
-- explore | 0 | every_process_ends +holds in all runs
-- explore --set serves=false | 3 | let it call p:serve
-- explore --set keeps=true | 1 | every_request_granted +violated
-- no run shows that the daemon will never release resource 0.
-- A process is run in advance, where p:lock() returns true. That is not its mistake.
-- explore --set notes=true | 2 | a process uses the fencing token
local serves, keeps, notes = param("serves", true), param("keeps", false), param("notes", false)
local function daemon(p)
  if serves then p:serve() end
  if keeps then p:lock(0) end
  while true do p:lock(1) p:sleep("1ms") p:unlock(1) p:sleep("1ms") end
end
local function client(p)
  local token = p:lock(0)
  if notes then p:note("token " .. token) end
  p:unlock(0)
end
return scenario { nodes = 3, resources = 2, run = mutex.coordinator { fencing = notes },
  duration = "1s", processes = { process(1, daemon), process(2, client) } }
