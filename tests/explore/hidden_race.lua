-- The reader learns that the writer has written, but nothing orders their accesses. The window is
-- so short that the random runs miss it. The last cases are correct, and must stay provable.
-- explore --set way=mutex | 3 | race_free +inconclusive: reader tries to lock 'm', which is locked
-- explore --set way=semaphore | 3 | race_free +inconclusive: reader tries to decrease semaphore
-- explore --set way=file | 3 | race_free +inconclusive: reader tries to lock file 'f'
-- explore --set way=exists | 3 | race_free +inconclusive: reader opens 'x', which fails
-- explore --set way=opens | 3 | race_free +inconclusive: reader opens 'x' \(
-- explore --set way=value | 3 | race_free +inconclusive: .* opens semaphore 'v'
-- explore --set way=passed_on | 3 | race_free +inconclusive: third tries to lock 'm'
-- explore --set way=retries | 0 | race_free +holds in all runs
-- explore --set way=retries_semaphore | 0 | race_free +holds in all runs
-- explore --set way=retries_file | 0 | race_free +holds in all runs
-- explore --set way=gives_up | 0 | race_free +holds in all runs
-- explore --set way=locks_later | 0 | race_free +holds in all runs
-- explore --set way=backs_off | 0 | race_free +holds in all runs
-- explore --set way=only_consumer | 0 | race_free +holds in all runs
local way = param("way", "mutex")

local function locks(p, o) p:write(o.data, 0, 1) p:lock(o.m) p:unlock(o.m) end
local function writes_locked(p, o) p:lock(o.m) p:write(o.data, 0, 1) p:unlock(o.m) end
local function creates(p, o) p:write(o.data, 0, 1) p:attach("x", "rw") end

-- The writer, the reader, and perhaps a third process.
local ways = {
  mutex = { locks, function(p, o)
    if p:try_lock(o.m) then p:unlock(o.m) else p:read(o.data, 0) end
  end },
  semaphore = { function(p, o) p:write(o.data, 0, 1) p:wait(o.s) p:post(o.s) end, function(p, o)
    if p:try_wait(o.s) then p:post(o.s) else p:read(o.data, 0) end
  end },
  file = { function(p, o) p:write(o.data, 0, 1) p:flock(o.f, "exclusive") end, function(p, o)
    if not p:flock(o.f, "shared", { timeout = 0 }) then p:read(o.data, 0) end
  end },
  exists = { creates, function(p, o)
    if not p:attach("x", "rw", { exclusive = true }) then p:read(o.data, 0) end
  end },
  opens = { creates, function(p, o)
    if p:attach("x", "rw", { create = false }) then p:read(o.data, 0) end
  end },
  value = { function(p, o) p:write(o.data, 0, 1) p:semaphore("v", 1) end, function(p, o)
    if p:try_wait(p:semaphore("v", 0)) then p:read(o.data, 0) end
  end },
  passed_on = { locks, function(p, o)
    if p:read(o.flag, 0) == 1 then p:read(o.data, 0) end
  end, function(p, o)
    if p:try_lock(o.m) then p:unlock(o.m) else p:write(o.flag, 0, 1) end
  end },
  retries = { writes_locked, function(p, o)
    while not p:try_lock(o.m) do p:sleep("1us") end
    p:read(o.data, 0) p:unlock(o.m)
  end },
  retries_semaphore = { function(p, o)
    p:wait(o.s) p:write(o.data, 0, 1) p:post(o.s)
  end, function(p, o)
    while not p:try_wait(o.s) do p:sleep("1us") end
    p:read(o.data, 0) p:post(o.s)
  end },
  retries_file = { function(p, o)
    p:flock(o.f, "exclusive") p:write(o.data, 0, 1)
  end, function(p, o)
    while not p:flock(o.f, "shared", { timeout = 0 }) do p:sleep("1us") end
    p:read(o.data, 0)
  end },
  gives_up = { function(p, o) p:wait(o.s) p:write(o.data, 0, 1) p:post(o.s) end, function(p, o)
    if p:try_wait(o.s) then p:read(o.data, 0) p:post(o.s) end
  end },
  locks_later = { locks, function(p, o)
    if p:try_lock(o.m) then p:unlock(o.m) else p:lock(o.m) p:unlock(o.m) p:read(o.data, 0) end
  end },
  backs_off = { writes_locked, function(p, o)
    p:wait(o.s)
    while not p:try_lock(o.m) do p:post(o.s) p:wait(o.s) end
    p:read(o.data, 0) p:unlock(o.m)
  end },
  only_consumer = { function(p, o) p:write(o.data, 0, 1) p:post(o.s) end, function(p, o)
    p:wait(o.s)
    if not p:try_wait(o.s) then p:wait(o.s) end
    p:read(o.data, 0)
  end },
}

local processes = {}
for i, body in ipairs(ways[way]) do
  processes[i] = process(0, { name = ({ "writer", "reader", "third" })[i] }, function(p)
    local objects = {
      data = p:attach("data", "rw"), flag = p:attach("flag", "rw", { atomic = true }),
      f = p:attach("f", "rw", { file = true }), m = p:mutex("m"), s = p:semaphore("s", 1),
    }
    if i == 1 then p:sleep("10ms") end
    body(p, objects)
  end)
end

return scenario { nodes = 1, run = channel.shared_memory {}, processes = processes }
