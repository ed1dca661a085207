-- The step of the timer has 32,400 results. The cycle does not contain all of them, and not the
-- last one, whose large draw can send the news.
-- explore --untimed | 3 | knows +inconclusive
local gossip = algorithm { name = "gossip", provides = "rumour", requests = { TELL = {} },
  messages = { NEWS = "" }, state = { knows = false },
  on_request = { TELL = function(me) me:arm("round", "10ms") end },
  on_message = { NEWS = function(me) me.knows = true end },
  on_timer = { round = function(me)
    if me:random(180) + me:random(180) == 360 and me:random(1000000) % 10 == 3 then
      me:broadcast("NEWS")
    end
    me:arm("round", "10ms")
  end } }
property("knows", "node 1 receives the news", function(run)
  if not run.nodes[1].knows then return "it has not" end
end, { liveness = true })
return scenario { nodes = 2, run = gossip {}, links = { latency = "1ms" }, duration = "1s",
  faults = { at("1ms", request(0, "TELL")) } }
