-- A client has one entry, but begins it again after each lost lease. So it overtakes three times.
-- explore | 1 | bounded_bypass +violated
local function grant(me)
  me.grants = me.grants + 1
  me:indicate("GRANTED", { resource = 0 })
  if me.grants < 3 then me:arm("lease", "9ms") end
end

local lock = algorithm {
  name = "lock", provides = "mutex", messages = { TOKEN = {} },
  state = { grants = 0 },
  on_request = {
    ACQUIRE = function(me)
      if me.id == 0 then me:arm("grant", "1ms") end
    end,
    RELEASE = function(me)
      me:disarm("lease")
      if me.id == 0 then me:send(1, "TOKEN") end
    end,
  },
  on_message = { TOKEN = function(me) me:indicate("GRANTED", { resource = 0 }) end },
  on_timer = { grant = grant, lease = function(me) me:indicate("LOST", { resource = 0 }) end },
}

return scenario {
  nodes = 2, run = lock {},
  workload = lock_clients { think = "0ms", hold = uniform("0ms", "10ms"), entries = 1 },
  expect = { bounded_bypass = "holds" },
}
