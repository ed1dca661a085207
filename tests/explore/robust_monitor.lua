-- A process that has the mutex open cannot create it, so the missing options do not matter.
-- explore | 0 | race_free +holds in all runs
local function worker(p)
  p:mutex("m", { robust = true })
  local m, x, ready = p:monitor("m"), p:attach("x", "rw"), p:semaphore("ready", 0)
  if p.name == "a" then p:write(x, 0, 1) p:post(ready) else p:wait(ready) p:read(x, 0) end
  p:enter(m)
  p:leave(m)
end
return scenario {
  nodes = 1, run = channel.shared_memory {},
  processes = { process(0, { name = "a" }, worker), process(0, { name = "b" }, worker) },
}
