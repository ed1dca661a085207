-- A write takes 10 ms, and must end within the lease. Without a margin, it fails only between two
-- ticks. With a margin of exactly 10 ms, it is right.
-- explore | 1 | the write ends within the lease
-- explore --set margin=5ms | 1 | the write ends within the lease
-- explore --set margin=10ms | 0 | assertions +none fails in any run
local margin = param("margin", 0 * ms)

local writer = algorithm {
  name = "writer", state = { till = 0 * ms },
  messages = { GRANT = { "yours until {till}", till = 0 * ms } },
  on_boot = function(me)
    if me.id == 0 then me:send(1, "GRANT", { till = me:clock() + 50 * ms }) end
  end,
  on_message = {
    GRANT = function(me, m)
      if me:clock() + margin < m.till then
        me.till = m.till
        me:arm("written", "10ms")
      end
    end,
  },
  on_timer = {
    written = function(me) me:check(me:clock() <= me.till, "the write ends within the lease") end,
  },
}

return scenario {
  nodes = 2, run = writer {}, duration = "1s",
  links = { latency = exponential("10ms", { max = "100ms" }) },
}
