-- Node 1 agrees on the same value again and again. That makes no new states.
-- explore --states 1000 | 0 | nodes_agree +holds in all runs
-- explore --states 1000 --set changes=true | 1 | nodes_agree +violated
local changes = param("changes", false)
local echo = algorithm {
  name = "echo", messages = { PING = {}, PONG = {} }, state = { count = 0 },
  on_boot = function(me) if me.id == 0 then me:send(1, "PING") end end,
  on_message = {
    PING = function(me)
      me.count = math.min(me.count + 1, 4)
      me:agree(changes and me.count == 4 and 8 or 7, "value")
      me:send(0, "PONG")
    end,
    PONG = function(me) me:send(1, "PING") end,
  },
}

return scenario { nodes = 2, run = echo {}, duration = "100ms", expect = { nodes_agree = "holds" } }
