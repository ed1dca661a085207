-- The second waiter wakes only after both signals, so the accesses are never possible at the same
-- time. But a signal from outside of the monitor orders only the process that it wakes. The writer
-- signals last in all random runs, so they miss the race.
-- explore | 3 | race_free +inconclusive: .* signal from outside
-- explore --set other=inside | 3 | race_free +inconclusive: .* signal from outside
-- explore --set writer=inside --set other=inside | 0 | race_free +holds in all runs
-- explore --set locks=true | 0 | race_free +holds in all runs
-- explore --set alone=true | 0 | race_free +holds in all runs
local writer, other = param("writer", "outside"), param("other", "outside")
local locks, alone = param("locks", false), param("alone", false)

local function waiter(p)
  local m, n, d = p:monitor("m"), p:attach("n", "rw"), p:attach("d", "rw")
  local ready = p:semaphore("ready", 0)
  p:enter(m)
  local is_second = p:read(n, 0) == 1
  p:write(n, 0, 1)
  if is_second then p:post(ready) p:post(ready) end
  p:wait(m, "c")
  if is_second and locks then p:read(d, 0) end
  p:leave(m)
  if is_second and not locks then p:read(d, 0) end
end

local function signaller(place, writes)
  return function(p)
    local m, d = p:monitor("m"), p:attach("d", "rw")
    p:wait(p:semaphore("ready", 0))
    p:enter(m)
    if writes and locks then p:write(d, 0, 1) end
    p:leave(m)
    if writes then p:sleep("10ms") end
    if writes and not locks then p:write(d, 0, 1) end
    if place == "inside" then p:enter(m) end
    for _ = 1, alone and 2 or 1 do p:signal(m, "c") end
    if place == "inside" then p:leave(m) end
  end
end

local processes = { process(0, waiter), process(0, waiter), process(0, signaller(writer, true)) }
if not alone then processes[4] = process(0, signaller(other, false)) end

return scenario { nodes = 1, run = channel.shared_memory {}, processes = processes }
