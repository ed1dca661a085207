-- Each of two servers needs two tapes for a job of the client.
-- explore | 3 | servers can end up in a deadlock
-- explore --set tapes=3 | 0 | every_process_ends +holds in all runs
local count = param("tapes", 2)

local function server(p)
  p:serve()
  local jobs, tapes = p:semaphore("jobs", 0), p:semaphore("tapes", count)
  while true do
    p:wait(jobs)
    for _ = 1, 2 do p:wait(tapes) end
    for _ = 1, 2 do p:post(tapes) end
  end
end

local function client(p)
  local jobs = p:semaphore("jobs", 0)
  for _ = 1, 2 do p:post(jobs) end
end

return scenario {
  nodes = 1, run = channel.shared_memory {},
  processes = { process(0, server), process(0, server), process(0, client) },
}
