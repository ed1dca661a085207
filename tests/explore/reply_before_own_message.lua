-- After a loss, node 0 asks all nodes. A reply without a delay can overtake its own ASK.
-- explore --faults "loss 1" | 3 | not all these orders were searched
-- explore --faults "loss 1" --untimed | 3 | not all these orders were searched
-- explore --faults "loss 1" --set longest=1ms | 3 | not all these orders were searched
-- explore --faults "loss 1" --own-first | 0 | handles its messages to itself at once
-- explore --faults "loss 1" --set shuffles=false | 0 | none fails in any run
-- explore --faults "loss 1" --set back=1ms | 0 | none fails in any run
-- explore | 0 | none fails in any run
local asker = algorithm {
  name = "asker", messages = { PING = {}, PONG = {}, ASK = {}, REPLY = {} },
  state = { has_own = false },
  on_boot = function(me) if me.id == 0 then me:send(1, "PING") me:arm("wait", "10ms") end end,
  on_timer = { wait = function(me) me:send(all(), "ASK") end },
  on_message = {
    PING = function(me) me:send(0, "PONG") end,
    PONG = function(me) me:disarm("wait") end,
    ASK = function(me) if me.id == 0 then me.has_own = true else me:send(0, "REPLY") end end,
    REPLY = function(me) me:check(me.has_own, "its own ASK comes first") end,
  },
}

return scenario {
  nodes = 2, run = asker {}, duration = "1s", shuffle_ties = param("shuffles", true),
  links = {
    latency = uniform(0 * ms, param("longest", 0 * ms)),
    link(1, 0, { latency = param("back", 0 * ms) }),
  },
}
