-- Both clients report their deadlock, and the first victim ends the cycle. The second report is
-- right only if it has the same instant in every run.
-- explore | 0 | no_phantom_deadlock +holds in all runs
-- explore --set bystander=true | 0 | no_phantom_deadlock +holds in all runs
-- explore --set second=51ms | 1 | no_phantom_deadlock +violated
-- explore --set longest=2ms | 1 | no_phantom_deadlock +violated
-- explore --set preempt=true | 1 | no_phantom_deadlock +violated
-- explore --untimed | 1 | no_phantom_deadlock +violated
local second, longest = param("second", "50ms"), param("longest", "1ms")

local detector = algorithm {
  name = "detector",
  provides = "mutex",
  uses = { "mutex" },
  promises = { "deadlock_detected", "no_phantom_deadlock" },
  on_request = {
    ACQUIRE = function(me, m)
      me:request("mutex", "ACQUIRE", m)
      if me.id > 0 and m.resource == 2 - me.id then
        me:arm("give_up", me.id == 1 and "50ms" or second)
      end
    end,
    RELEASE = function(me, m) me:request("mutex", "RELEASE", m) end,
  },
  on_indication = { GRANTED = function(me, m) me:indicate("GRANTED", m) end },
  on_timer = {
    give_up = function(me)
      me:indicate("DEADLOCK", { resource = 2 - me.id })
      me:indicate("LOST", { resource = me.id - 1 })
      me:request("mutex", "RELEASE", { resource = me.id - 1 })
    end,
  },
}

local function both(first, other)
  return function(p)
    p:lock(first) p:sleep("10ms") p:lock(other)
    p:unlock(other) p:unlock(first)
  end
end

local processes = { process(1, both(0, 1)), process(2, both(1, 0)) }
if param("bystander", false) then -- the times of its messages vary, but do not concern the others
  processes[3] = process(3, function(p) p:sleep("59ms") p:lock(2) p:unlock(2) end)
end

return scenario {
  nodes = 4,
  resources = 3,
  run = detector { mutex = mutex.coordinator {} },
  preempt = param("preempt", false),
  links = {
    latency = uniform("1ms", longest),
    link(3, 0, { latency = uniform("1ms", "3ms") }),
  },
  processes = processes,
}
