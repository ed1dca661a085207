-- The lock can be held all the time while clients go on. But they stop, and then it is free.
-- explore | 0 | is_free +holds in all runs
-- explore --set timer=true --set endless=true | 0 | is_free +holds in all runs
-- explore --set timer=true | 3 | is_free +not checked: .* use --entries
local timer = param("timer", false)
local queue = algorithm {
  name = "queue", provides = "mutex", messages = { ASK = "may I?", GRANT = "yes", LEAVE = "done" },
  state = { holder = nobody, queue = list(4, nobody) },
  on_boot = function(me) if timer then me:arm("t", "1ms") end end,
  on_timer = { t = function(me) end },
  on_request = { ACQUIRE = function(me) me:send(0, "ASK") end,
                 RELEASE = function(me) me:send(0, "LEAVE") end },
  on_message = { ASK = function(me, m) me.queue:add(m.from) end,
                 LEAVE = function(me) me.holder = nobody end,
                 GRANT = function(me) me:indicate("GRANTED") end },
  on_any = function(me)
    if me.holder == nobody and #me.queue > 0 then
      me.holder = me.queue:remove(1)
      me:send(me.holder, "GRANT")
    end
  end,
}
property("is_free", "the lock is free at the end", function(run)
  if run.nodes[0].holder ~= nobody then return "it is held" end
end)
return scenario { nodes = 3, run = queue {}, duration = "20ms", links = { latency = "1ms" },
  workload = lock_clients { clients = { 1, 2 }, hold = "1ms",
                            think = param("endless", false) and exponential("1ms") or "1ms" } }
