-- The answer comes after a timeout that is much longer than the latency.
-- explore --untimed | 1 | The same as a scenario
-- explore --untimed --set second=true | 3 | timers keep their durations
-- explore --untimed --set second=true | 3 | ^The search suspects a run that fails
local second = param("second", false) -- a longer timer takes the place of the answer

local asker = algorithm {
  name = "asker", provides = "asking", requests = { GO = {} },
  messages = { ASK = "ask", ANSWER = "answer" },
  state = { expired = false },
  on_request = {
    GO = function(me)
      me:arm("short", "1s")
      if second then me:arm("long", "2s") else me:send(1, "ASK") end
    end,
  },
  on_message = {
    ASK = function(me, m) me:send(m.from, "ANSWER") end,
    ANSWER = function(me) me:check(not me.expired, "the answer is in time") end,
  },
  on_timer = {
    short = function(me) me.expired = true end,
    long = function(me) me:check(me.expired, "the short timer is first") end,
  },
}

return scenario {
  nodes = 2, run = asker {}, duration = "5s", faults = { at("1ms", request(0, "GO")) },
}
