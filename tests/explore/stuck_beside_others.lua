-- Servers are stuck while another one goes on. The same semaphores are locks as in a run.
-- explore --set case=cycle | 3 | servers can end up in a deadlock
-- explore --set case=cycle --set spins=true | 3 | servers can end up in a deadlock
-- explore --set case=abandoned --set spins=true | 3 | servers can end up in a deadlock
-- explore --set case=stream --states 100 | 3 | servers can end up in a deadlock
-- explore --set case=ordered | 0 | every_process_ends +holds in all runs
-- explore --set case=ordered --set spins=true | 0 | every_process_ends +holds in all runs
-- explore --set case=signal | 0 | every_process_ends +holds in all runs
local case, spins = param("case", "cycle"), param("spins", false)

local function open(p, name)
  return spins and p:attach(name, "rw", { atomic = true }) or p:semaphore(name, 1)
end

local function take(p, lock)
  if spins then repeat until p:test_and_set(lock, 0) == 0 else p:wait(lock) end
end

local function give(p, lock)
  if spins then p:write(lock, 0, 0) else p:post(lock) end
end

local function server(first, second)
  return process(0, function(p)
    p:serve()
    local outer, inner = open(p, first), open(p, second)
    while true do
      take(p, outer)
      take(p, inner)
      give(p, inner)
      give(p, outer)
    end
  end)
end

local function reader(p)
  p:serve()
  local input, output = p:pipe()
  p:close(output)
  while p:read(input) do end
end

local function worker(p)
  p:serve()
  local jobs = open(p, "jobs")
  while true do p:wait(jobs) end
end

local cases = {
  cycle = { server("x", "y"), server("y", "x"), server("a", "b") },
  ordered = { server("x", "y"), server("x", "y"), server("a", "b") },
  abandoned = { server("x", "y"), process(0, function(p) p:test_and_set(open(p, "y"), 0) end) },
  stream = { process(0, reader) },
  signal = { process(0, worker), process(0, function(p) p:post(open(p, "jobs")) end) },
}

return scenario {
  nodes = 1, duration = "1s", processes = cases[case],
  run = case == "stream" and channel.pipe {} or channel.shared_memory {},
}
