-- A standby waits until its lease is over, but arms a timer of 0 at the very end. No random run
-- gets there. With a real clock, the standby takes over too early.
-- explore | 3 | arms its timer with 0 again and again, so time stops
-- explore --set right=true | 1 | one_leader_per_term +violated
-- explore --set counts=true --set delay=1ms | 3 | is stuck at one instant
local right, counts = param("right", false), param("counts", false)
local standby = algorithm {
  name = "standby", provides = "election", promises = { "one_leader_per_term" },
  messages = { BEAT = {} }, state = { till = 0 * ms, odd = false },
  on_boot = function(me)
    me:indicate("LEADER", { leader = 1 })
    me.till = me:clock() + 8 * ms
    me:arm(me.id == 1 and "beat" or "watch", me.id == 1 and "4ms" or "8ms")
  end,
  on_request = { ELECT = function() end },
  on_message = { BEAT = function(me) me.till = me:clock() + 5 * ms me:arm("watch", "5ms") end },
  on_timer = {
    beat = function(me) me:send(0, "BEAT") me:arm("beat", "4ms") end,
    watch = function(me)
      if me:clock() > me.till or (right and me:clock() >= me.till) then
        me:indicate("LEADER", { leader = 0 })
      else
        me.odd = counts and not me.odd
        me:arm("watch", me.till - me:clock())
      end
    end,
  },
}

local latency = exponential(param("delay", "100us"), { min = "1ms", max = "3ms" })
return scenario { nodes = 2, run = standby {}, links = { latency = latency }, duration = "1s" }
