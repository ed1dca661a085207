-- The write that explains the read of node 0 is missing only if node 1 gets stuck. The scenario
-- that repeats this run lacks the write, so it needs a seed with which node 1 gets stuck, too.
-- explore | 1 | ^The same as a scenario
-- repeated | every_access_completed +violated
local a = algorithm { name = "m", provides = "memory", promises = { "coherent" },
  state = { stuck = false },
  on_boot = function(me) if me.id == 1 then me.stuck = me:random(2) == 2 end end,
  on_timer = { t = function() end },
  on_request = {
    READ = function(me, m)
      if me.stuck then me:arm("t", "2ms") return end
      me:indicate("READ_DONE", { object = m.object, tag = m.tag, value = 1 - me.id })
    end,
    WRITE = function(me, m) me:indicate("WRITE_DONE", m) end } }
return scenario { nodes = 2, objects = 1, run = a {}, links = { latency = "1ms" }, duration = "1s",
  expect = { every_access_completed = "any" },
  workload = programs { [0] = { read(0) }, [1] = { read(0), write(0, 1) } } }
