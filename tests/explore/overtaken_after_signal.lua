-- A lock with `if` instead of `while` is right only if no process overtakes one that was woken.
-- explore | 1 | assertions +violated
-- explore | 1 | locks 'm' again
-- explore --set preempt=false | 1 | assertions +violated
-- explore --set again=true | 0 | unlike in POSIX
local again = param("again", false)

local function visitor(p)
  local m, busy = p:monitor("m"), p:attach("busy", "rw")
  for _ = 1, 2 do
    p:enter(m)
    while p:read(busy, 0) == 1 do
      p:wait(m, "free")
      if not again then break end
    end
    assert(p:read(busy, 0) == 0)
    p:write(busy, 0, 1)
    p:leave(m)

    p:enter(m)
    p:write(busy, 0, 0)
    p:signal(m, "free")
    p:leave(m)
  end
end

return scenario {
  nodes = 1, run = channel.shared_memory {},
  processes = { process(0, visitor), process(0, visitor) },
}
