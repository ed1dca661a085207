-- A later write explains the first read. Nothing explains the second one if it returns 9, and then
-- a timer counts for ever. With `pending`, a client still waits when the run exceeds the bound.
-- explore --untimed --bound n=8 | 1 | sequentially_consistent +violated
-- explore --untimed | 1 | sequentially_consistent +violated
-- explore --untimed --bound n=8 --set pending=true | 3 | consistent +not checked: it is false when
-- explore --untimed --bound n=8 --set value=0 | 0 | sequentially_consistent +holds in all runs
local value, pending = param("value", 9), param("pending", false)
local guess = algorithm { name = "guess", provides = "memory",
  promises = { "sequentially_consistent" }, state = { v = 0, n = 0 }, messages = { X = {} },
  on_timer = { t = function(me) me.n = me.n + 1 me:arm("t", "1ms") end },
  on_message = { X = function(me) me.v = 1 end },
  on_request = {
    READ = function(me, m)
      if m.object == 2 and me.v == 2 then return end
      local is_odd = m.object == 1 and me.v == 1
      if is_odd then me.v = 2 me:arm("t", "1ms") end
      me:indicate("READ_DONE", { object = m.object, tag = m.tag,
                                 value = m.object == 0 and 1 or is_odd and value or 0 })
    end,
    WRITE = function(me, m) me:send(0, "X") me:indicate("WRITE_DONE", m) end } }
return scenario { nodes = 2, objects = 3, run = guess {}, duration = "1s",
  links = { latency = uniform("1ms", "3ms") },
  workload = programs { [0] = { read(0), wait("3ms"), read(1), pending and read(2) or nil },
                        [1] = { wait("2ms"), write(0, 1) } } }
