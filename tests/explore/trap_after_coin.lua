-- A coin refuses requests, which is harmless. After a rare draw, the server refuses all of them.
-- explore | 1 | every_request_granted +violated
-- explore --set trap=false | 3 | the search does not decide whether other numbers always end
local trap = param("trap", true)
local lock = algorithm { name = "trap", provides = "mutex",
  promises = { "mutual_exclusion", "every_request_granted" },
  messages = { ASK = "", GRANT = "", NO = "", LEAVE = "" },
  state = { holder = nobody, is_stuck = false },
  on_request = { ACQUIRE = function(me) me:send(0, "ASK") end,
                 RELEASE = function(me) me:send(0, "LEAVE") end },
  on_message = {
    ASK = function(me, m)
      if trap and me:random(200) == 7 then me.is_stuck = true end
      local grants = not me.is_stuck and me.holder == nobody and me:random(2) == 1
      if grants then me.holder = m.from end
      me:send(m.from, grants and "GRANT" or "NO")
    end,
    NO = function(me) me:arm("retry", "2ms") end,
    LEAVE = function(me) me.holder = nobody end,
    GRANT = function(me) me:indicate("GRANTED") end },
  on_timer = { retry = function(me) me:send(0, "ASK") end } }
return scenario { nodes = 2, run = lock {}, links = { latency = "1ms" },
  workload = lock_clients { think = "1ms", hold = "1ms", entries = 1 } }
