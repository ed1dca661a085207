-- In a run, a timer of 0 expires between two messages of a node to itself, but not in a search.
-- explore | 3 | not all these orders were searched
-- explore --set after=1ms | 0 | none fails in any run
-- explore --set after=1ms --set shuffles=true | 3 | not all these orders were searched
-- explore --own-first | 0 | none fails in any run
local after = param("after", 0 * ms)

local worker = algorithm {
  name = "worker", messages = { STEP = "step" }, state = { steps = 0 },
  on_boot = function(me) me:arm("begin", "1ms") end,
  on_message = { STEP = function(me) me.steps = me.steps + 1 end },
  on_timer = {
    begin = function(me) me:send(0, "STEP") me:arm("check", after) me:send(0, "STEP") end,
    check = function(me) me:check(me.steps ~= 1 or me:random(250) > 1, "not between the steps") end,
  },
}

return scenario {
  nodes = 1, run = worker {}, duration = "1s", shuffle_ties = param("shuffles", false),
}
