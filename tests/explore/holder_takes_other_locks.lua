-- A server keeps a mutex for ever. Its waits for other locks are no waits for requests.
-- explore --set inner=resource | 3 | behind a process that goes on for ever
-- explore --set inner=semaphore | 3 | behind a process that goes on for ever
-- explore --set inner=attempt | 3 | behind a process that goes on for ever
-- explore --set inner=resource --set keeps=false | 0 | every_process_ends +holds in all runs
-- explore --set inner=semaphore --set keeps=false | 0 | every_process_ends +holds in all runs
local inner, keeps = param("inner", "resource"), param("keeps", true)

local function work(p, semaphore)
  if inner == "resource" then p:lock(0) end
  if inner == "semaphore" then p:wait(semaphore) end
  if inner == "attempt" then assert(p:try_wait(semaphore)) end
  p:sleep("1ms")
  if inner == "resource" then p:unlock(0) else p:post(semaphore) end
end

local function server(p)
  p:serve()
  local m, semaphore = p:mutex("m"), p:semaphore("s", 1)
  while true do
    p:lock(m)
    repeat work(p, semaphore) until not keeps
    p:unlock(m)
  end
end

return scenario {
  nodes = 2, run = { mutex.coordinator { coordinator = 1 }, channel.shared_memory {} },
  duration = "200ms", processes = { process(0, server), process(0, server) },
}
