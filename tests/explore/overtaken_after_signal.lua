-- A lock with `if` instead of `while` is right only if no process overtakes one that was woken.
-- explore | 0 | unlike in POSIX
-- explore --set overtakes=true | 1 | assertions +violated
local overtakes = param("overtakes", false)

local function visitor(p)
  local m, busy = p:monitor("m"), p:attach("busy", "rw")
  for _ = 1, 2 do
    p:enter(m)
    if p:read(busy, 0) == 1 then
      p:wait(m, "free")
      if overtakes then p:leave(m) p:enter(m) end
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
