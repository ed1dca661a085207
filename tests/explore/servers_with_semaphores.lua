-- The producer waits for room while it holds the lock that the consumer needs.
-- explore | 3 | servers can end up in a deadlock
-- explore --set mutex=true | 3 | servers can end up in a deadlock
-- explore --set right=true | 0 | every_process_ends +holds in all runs
-- explore --set right=true --set mutex=true | 0 | every_process_ends +holds in all runs
local right, with_mutex = param("right", false), param("mutex", false)

local function open(p)
  p:serve()
  local lock = with_mutex and p:mutex("lock") or p:semaphore("lock", 1)
  return lock, p:semaphore("room", 2), p:semaphore("items", 0)
end

local function take(p, lock)
  if with_mutex then p:lock(lock) else p:wait(lock) end
end

local function give(p, lock)
  if with_mutex then p:unlock(lock) else p:post(lock) end
end

local function producer(p)
  local lock, room, items = open(p)
  for _ = 1, 4 do
    if right then p:wait(room) end
    take(p, lock)
    if not right then p:wait(room) end
    give(p, lock)
    p:post(items)
  end
end

local function consumer(p)
  local lock, room, items = open(p)
  while true do
    p:wait(items)
    take(p, lock)
    give(p, lock)
    p:post(room)
  end
end

return scenario {
  nodes = 1, run = channel.shared_memory {}, duration = "1s",
  processes = { process(0, producer), process(0, consumer) },
}
