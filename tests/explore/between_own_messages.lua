-- In some runs, a message of another node is handled between two messages of a node to itself.
-- explore | 0 | none fails in any run
-- explore --set service=3ms | 3 | not all these orders were searched
-- explore --set latency=0ms | 3 | not all these orders were searched
-- explore --set varies=true | 3 | not all these orders were searched
-- explore --set selects=true | 3 | not all these orders were searched
local selects = param("selects", false)

local worker = algorithm {
  name = "worker", messages = { BEGIN = "begin", STEP = "step", LOOK = "look" },
  state = { steps = 0 },
  on_boot = function(me) if me.id == 1 then me:send(0, "BEGIN") me:send(2, "BEGIN") end end,
  accepts = selects and { LOOK = function(me) return me.steps > 0 end } or nil,
  on_message = {
    BEGIN = function(me) me:send(0, me.id == 0 and "STEP" or "LOOK") end,
    STEP = function(me)
      me.steps = me.steps + 1
      if me.steps == 1 then me:send(0, "STEP") end
    end,
    LOOK = function(me) me:check(me.steps ~= 1 or me:random(250) > 1, "not between the steps") end,
  },
}

return scenario {
  nodes = 3, run = worker {}, duration = "1s", service_time = param("service", 0 * ms),
  links = {
    latency = selects and exponential("1ms") or param("varies", false) and normal("1ms", "1ms")
      or param("latency", 1 * ms),
  },
}
