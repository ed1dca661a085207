-- A signal orders only the processes that it wakes, and only if they cannot wake without it. With
-- `early`, the first of two signals comes before the write.
-- explore | 0 | race_free +holds
-- explore --set all=true | 0 | race_free +holds
-- explore --set early=true | 1 | race_free +violated
-- explore --set spurious=true | 1 | race_free +violated
local all, early = param("all", false), param("early", false)

local function reader(p)
  local d, m = p:attach("d", "rw"), p:monitor("m")
  p:enter(m)
  p:wait(m, "c")
  p:leave(m)
  p:read(d, 0)
end

return scenario {
  nodes = 1, run = channel.shared_memory { spurious = param("spurious", false) },
  expect = { race_free = "holds", every_process_ends = "any" },
  processes = {
    process(0, reader),
    process(0, reader),
    process(0, function(p)
      local d, m = p:attach("d", "rw"), p:monitor("m")
      p:sleep("1ms")
      if early then p:signal(m, "c") end
      p:write(d, 0, 1)
      if all then p:broadcast(m, "c") else p:signal(m, "c") end
    end),
  },
}
