-- All states are found soon. But each has 32,400 steps, and it would take minutes to find out that
-- no cycle among them is fair.
-- explore --untimed --time 3s | 3 | no time or memory was left|the limit of --time is reached
local dice = algorithm {
  name = "dice", provides = "work", state = { round = 0, is_done = false },
  messages = { BALL = "" },
  on_boot = function(me)
    if me.id == 1 then me:send(0, "BALL") me:arm("round", "1ms") end
  end,
  on_message = { BALL = function(me)
    me.is_done = me:random(180) + me:random(180) > 0
  end },
  on_timer = { round = function(me)
    me.round = (me.round + 1) % 60
    me:arm("round", "1ms")
  end },
}

property("is_done", "node 0 has handled the message in the end", function(run)
  if not run.nodes[0].is_done then return "it has not" end
end, { liveness = true })

return scenario { nodes = 2, run = dice {}, duration = "10ms" }
