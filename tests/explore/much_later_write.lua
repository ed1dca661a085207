-- The write that explains the first read follows only after a timer has expired `ticks` times.
-- explore | 0 | sequentially_consistent +holds in all runs
-- explore --bound n=8 | 3 | sequentially_consistent +not checked
-- explore --set value=2 | 1 | sequentially_consistent +violated
-- explore --set ticks=5000 | 0 | sequentially_consistent +holds in all runs
local ticks = param("ticks", 300)
local slow = algorithm { name = "slow", provides = "memory",
  promises = { "sequentially_consistent" }, state = { n = 0, tag = 0 },
  on_timer = { t = function(me)
    me.n = me.n + 1
    if me.n < ticks then return me:arm("t", "1ms") end
    me:indicate("READ_DONE", { object = 1, tag = me.tag, value = 0 })
  end },
  on_request = {
    READ = function(me, m)
      if m.object == 0 then
        return me:indicate("READ_DONE", { object = 0, tag = m.tag, value = 1 })
      end
      me.tag = m.tag
      me:arm("t", "1ms")
    end,
    WRITE = function(me, m) me:indicate("WRITE_DONE", m) end } }
return scenario { nodes = 2, objects = 2, run = slow {}, duration = "10s",
  workload = programs { [0] = { read(0) }, [1] = { read(1), write(0, param("value", 1)) } } }
