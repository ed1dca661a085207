-- Each of two servers needs two tapes for a job of the client.
-- explore | 3 | servers can end up in a deadlock
-- explore --set tapes=3 | 0 | every_process_ends +holds in all runs
-- explore --set client=borrows | 3 | servers can end up in a deadlock
-- explore --set client=provides | 3 | servers can end up in a deadlock
-- explore --set client=provides --set tapes=3 | 0 | every_process_ends +holds in all runs
-- explore --set servers=3 | 3 | servers can end up in a deadlock
local count, role = param("tapes", 2), param("client", "asks")
local at_start = role == "provides" and 0 or count

local function server(p)
  p:serve()
  local jobs, tapes = p:semaphore("jobs", 0), p:semaphore("tapes", at_start)
  while true do
    p:wait(jobs)
    for _ = 1, 2 do p:wait(tapes) end
    for _ = 1, 2 do p:post(tapes) end
  end
end

local function client(p)
  local jobs = p:semaphore("jobs", 0)
  local tapes = role ~= "asks" and p:semaphore("tapes", at_start)
  if role == "borrows" then p:wait(tapes) p:post(tapes) end
  for _ = at_start + 1, count do p:post(tapes) end
  for _ = 1, 2 do p:post(jobs) end
end

local list = {}
for i = 1, param("servers", 2) do list[i] = process(0, server) end
list[#list + 1] = process(0, client)

return scenario {
  nodes = 1, run = channel.shared_memory {},
  processes = list,
}
