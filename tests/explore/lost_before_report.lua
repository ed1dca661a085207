-- Is a report right if the victim has just ended the cycle? Only within the same instant.
-- explore | 0 | no_phantom_deadlock +holds in all runs
-- explore --set late=true | 1 | no_phantom_deadlock +violated
-- explore --set cycle=false | 1 | no_phantom_deadlock +violated
local late, cycle = param("late", false), param("cycle", true)

local detector = algorithm {
  name = "detector",
  provides = "mutex",
  uses = { "mutex" },
  promises = { "deadlock_detected", "no_phantom_deadlock" },
  on_request = {
    ACQUIRE = function(me, m)
      me:request("mutex", "ACQUIRE", m)
      if me.id == 1 and m.resource == 1 then me:arm("give_up", "50ms") end
    end,
    RELEASE = function(me, m) me:request("mutex", "RELEASE", m) end,
  },
  on_indication = { GRANTED = function(me, m) me:indicate("GRANTED", m) end },
  on_timer = {
    give_up = function(me)
      me:indicate("LOST", { resource = 0 })
      me:request("mutex", "RELEASE", { resource = 0 })
      if late then me:arm("report", "1ms") else me:indicate("DEADLOCK", { resource = 1 }) end
    end,
    report = function(me) me:indicate("DEADLOCK", { resource = 1 }) end,
  },
}

local function both(first, second)
  return function(p)
    p:lock(first) p:sleep("10ms") p:lock(second)
    p:unlock(second) p:unlock(first)
  end
end
local function slow(p) p:lock(1) p:sleep("100ms") p:unlock(1) end

return scenario {
  nodes = 3,
  resources = 2,
  run = detector { mutex = mutex.coordinator {} },
  processes = { process(1, both(0, 1)), process(2, cycle and both(1, 0) or slow) },
}
