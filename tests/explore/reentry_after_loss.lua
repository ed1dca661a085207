-- The same as reentry_after_lease.lua, also for processes that share their node. The resource is
-- lost only if SECOND overtakes FIRST.
-- explore | 2 | locks re-entrantly
-- explore --set alone=true | 2 | locks re-entrantly
-- explore --set fifo=true | 0 | holds in all runs
local lock = algorithm {
  name = "fickle", provides = "mutex",
  messages = { ASK = {}, FIRST = {}, SECOND = {} },
  state = { has_first = false, holds = false },
  on_request = {
    ACQUIRE = function(me)
      me.holds = true
      me:indicate("GRANTED", { resource = 0 })
      me:send(0, "ASK")
    end,
    RELEASE = function(me) me.holds = false end,
  },
  on_message = {
    ASK = function(me, m) me:send(m.from, "FIRST") me:send(m.from, "SECOND") end,
    FIRST = function(me) me.has_first = true end,
    SECOND = function(me)
      if me.holds and not me.has_first then
        me.holds = false
        me:indicate("LOST", { resource = 0 })
      end
    end,
  },
}

return scenario {
  nodes = 2, run = lock {}, links = { latency = "1ms", fifo = param("fifo", false) },
  processes = {
    process(1, function(p)
      p:lock(0)
      p:lock(0, { reentrant = true })
      p:sleep("5ms")
      assert(p:unlock(0))
      p:unlock(0)
    end),
    process(param("alone", false) and 0 or 1, function() end),
  },
}
