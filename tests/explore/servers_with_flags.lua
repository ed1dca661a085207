-- Each server sets its flag, and waits until the other one has cleared its own.
-- explore | 3 | servers can end up in a deadlock
-- explore --set peterson=true | 0 | every_process_ends +holds in all runs
local peterson = param("peterson", false)
local TURN = 2

local function server(own)
  return process(0, function(p)
    p:serve()
    local flags = p:attach("flags", "rw", { atomic = true })
    while true do
      p:write(flags, own, 1)
      p:write(flags, TURN, own)
      while p:read(flags, 1 - own) == 1 and (not peterson or p:read(flags, TURN) == own) do end
      p:write(flags, own, 0)
    end
  end)
end

return scenario { nodes = 1, run = channel.shared_memory {}, processes = { server(0), server(1) } }
