-- ENOTRECOVERABLE shows that the writer has finished, but does not order its write and the read.
-- explore | 3 | race_free +inconclusive: reader
-- explore --set repairs=true | 0 | race_free +holds in all runs
local repairs = param("repairs", false)

local function user(name, steps)
  return process(0, { name = name }, function(p)
    steps(p, p:attach("data", "rw"), p:mutex("m", { robust = true }))
  end)
end

local function lock(p, m)
  local has, why = p:lock(m)
  if why == "EOWNERDEAD" and repairs then p:consistent(m) end
  return has
end

return scenario {
  nodes = 1, run = channel.shared_memory {}, expect = { race_free = "holds" },
  processes = {
    user("owner", function(p, _, m) p:sleep("1s") p:lock(m) end), -- too late for random runs
    user("writer", function(p, data, m) if lock(p, m) then p:write(data, 0, 1) p:unlock(m) end end),
    user("reader", function(p, data, m)
      if lock(p, m) then p:unlock(m) else p:read(data, 0) end
    end),
  },
}
