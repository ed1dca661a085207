-- To change the kind of a lock releases the old lock first. In rare runs, another process takes it.
-- explore | 3 | change the kind of its lock
-- explore --set unlocks=true | 1 | overtaken
local unlocks = param("unlocks", false)

local function begin(p, own, other)
  local f, done = p:attach("f", "rw", { file = true }), p:attach("done", "rw", { atomic = true })
  p:flock(f, "shared")
  p:post(p:semaphore(own, 0))
  p:wait(p:semaphore(other, 0))
  return f, done
end

local function first(p)
  local f, done = begin(p, "a", "b")
  if unlocks then p:flock(f, "unlock") end
  p:flock(f, "exclusive")
  p:write(done, 0, 1)
end

local function second(p)
  local f, done = begin(p, "b", "a")
  p:flock(f, "unlock")
  p:sleep("10us")
  assert(not p:flock(f, "exclusive", { timeout = "0s" }) or p:read(done, 0) == 1, "overtaken")
end

return scenario {
  nodes = 1, run = channel.shared_memory {}, processes = { process(0, first), process(0, second) },
}
