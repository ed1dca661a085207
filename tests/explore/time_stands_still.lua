-- A client polls for its grant with a timer. With a timer of 0, no time passes in a run, so its
-- request never arrives, unless it stops after a number of `polls`.
-- explore --untimed | 3 | is stuck at one instant
-- explore --untimed --set polls=6000 | 0 | every_request_granted +holds in all runs
-- explore --untimed --set period=1ms | 0 | every_request_granted +holds in all runs
local period, polls = param("period", "0ms"), param("polls", 0)
local polling = algorithm { name = "polling", provides = "mutex",
  promises = { "every_request_granted" }, messages = { ASK = "asks", GRANT = "grants" },
  state = { polls = 0 },
  on_request = { ACQUIRE = function(me) me:send(0, "ASK") me:arm("poll", period) end,
                 RELEASE = function() end },
  on_message = { ASK = function(me, m) me:send(m.from, "GRANT") end,
                 GRANT = function(me) me.polls = 0 me:disarm("poll") me:indicate("GRANTED") end },
  on_timer = { poll = function(me)
    if polls > 0 then me.polls = me.polls + 1 end
    if polls == 0 or me.polls < polls then me:arm("poll", period) end
  end } }
return scenario { nodes = 2, run = polling {}, links = { latency = "1ms" },
  workload = lock_clients { clients = { 1 }, think = "1ms", hold = "1ms", entries = 1 } }
