-- LEAVE does not free the lock, so the second client starves, whenever it asks again.
-- explore | 1 | every_request_granted +violated
-- explore --set delay=few | 1 | every_request_granted +violated
-- explore --set delay=short | 1 | every_request_granted +violated
-- explore --set delay=exponential | 1 | every_request_granted +violated
-- explore --untimed | 1 | ^The same as a scenario
-- With `lucky`, a rare draw frees the lock, and the search tries only 0.
-- explore --set lucky=true | 3 | ^This proves nothing: the search does not know whether these steps
local delay, lucky = param("delay", "many"), param("lucky", false)
local lock = algorithm { name = "retry", provides = "mutex",
  promises = { "mutual_exclusion", "every_request_granted" },
  messages = { ASK = "", GRANT = "", NO = "", LEAVE = "" },
  state = { holder = nobody, has_left = false },
  on_request = { ACQUIRE = function(me) me:send(0, "ASK") end,
                 RELEASE = function(me) me:send(0, "LEAVE") end },
  on_message = {
    ASK = function(me, m)
      if lucky and me.has_left and me:random(5000) == 7 then
        me.holder, me.has_left = nobody, false
      end
      me:send(m.from, me.holder == nobody and "GRANT" or "NO")
      if me.holder == nobody then me.holder = m.from end
    end,
    NO = function(me)
      me:arm("retry", delay == "few" and me:random(3) * ms
                   or delay == "short" and uniform("100us", "300us")
                   or delay == "exponential" and exponential("2ms") or uniform("1ms", "3ms"))
    end,
    LEAVE = function(me) me.has_left = true end,
    GRANT = function(me) me:indicate("GRANTED") end },
  on_timer = { retry = function(me) me:send(0, "ASK") end } }
return scenario { nodes = 2, run = lock {}, links = { latency = "1ms" },
  workload = lock_clients { think = "1ms", hold = "1ms", entries = 1 } }
