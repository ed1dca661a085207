-- Can processes build a lock from one variable?
--
-- Yes, if they can read and write it in one step. Test-and-set writes 1 and returns the old value.
-- The process that receives 0 has the lock; the others try again: they spin.
--
-- With a read and then a write (--set one_step=false), two processes can both read 0; `dasim
-- explore` finds such a run. And if a process does not release the lock (--set release=false), the
-- others spin for ever.
--
-- T. E. Anderson, "The Performance of Spin Lock Alternatives for Shared-Memory Multiprocessors",
-- IEEE Transactions on Parallel and Distributed Systems 1(1), 1990.

local one_step = param("one_step", true, "a process tests and sets the lock in one step")
local release = param("release", true, "a process releases the lock")

local function visitor(p)
  local lock = p:attach("lock", "rw", { atomic = true })
  local visits = p:attach("visits", "rw")

  if one_step then
    while p:test_and_set(lock, 0) == 1 do end
  else
    while p:read(lock, 0) == 1 do end
    p:write(lock, 0, 1)
  end
  p:write(visits, 0, p:read(visits, 0) + 1)
  if release then p:write(lock, 0, 0) end
end

return scenario {
  nodes = 1,
  run = channel.shared_memory {},
  preempt = false, -- both start at the same time, so one of them must spin
  processes = {
    process(0, { name = "left" }, visitor),
    process(0, { name = "right" }, visitor),
  },
  expect = {
    race_free = one_step and "holds" or "violated",
    every_process_ends = release and "holds" or one_step and "violated" or "any",
  },
}
