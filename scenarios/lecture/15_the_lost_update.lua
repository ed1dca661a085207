-- Two deposits of 1 into one account: what is the balance?
--
-- Here it is 1. A read and a write are two separate steps of 100 ns each. Both processes read 0
-- before either writes, so both write 1 and one deposit is lost. With a mutex, a semaphore that
-- starts at 1, or a monitor (--set cure=mutex, semaphore or monitor), only one process at a time
-- can read and write. Whether a run loses an update depends on timing. But nothing orders the two
-- accesses, and race_free reports this in every run, with both lines.

local cure = param("cure", "none", "none, mutex, semaphore or monitor")

local function critical_section(p) -- returns a function to enter it and one to leave it
  if cure == "mutex" then
    local m = p:mutex("account")
    return function() p:lock(m) end, function() p:unlock(m) end
  elseif cure == "semaphore" then
    local s = p:semaphore("account", 1)
    return function() p:wait(s) end, function() p:post(s) end
  elseif cure == "monitor" then
    local m = p:monitor("account")
    return function() p:enter(m) end, function() p:leave(m) end
  end
  return function() end, function() end
end

local function deposit(p)
  local account = p:attach("account", "rw")
  local enter, leave = critical_section(p)
  enter()
  local balance = p:read(account, 0)
  p:write(account, 0, balance + 1)
  leave()
  p:note("has written " .. balance + 1)
end

assert(cure == "none" or cure == "mutex" or cure == "semaphore" or cure == "monitor",
       "cure must be none, mutex, semaphore or monitor")

return scenario {
  nodes = 1,
  run = channel.shared_memory { step = "100ns", lock = "25ns" },
  processes = {
    process(0, { name = "left" }, deposit),
    process(0, { name = "right" }, deposit),
  },
  expect = { race_free = cure == "none" and "violated" or "holds" },
  preempt   = false,
}
