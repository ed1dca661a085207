-- A node crashes after a complete handler, but before its message to itself arrives.
-- explore | 0 | assertions +none fails in any run
-- explore --faults "restart 1" | 1 | BEGIN, and node 0 crashes before its message to itself
-- explore --faults "restart 1" --set stage=1 | 1 | starts, and node . crashes before its message
-- explore --faults "restart 1" --set stage=3 | 1 | 1 message from itself and crashes before the
-- explore --faults "restart 1" --set stage=4 | 1 | 2 messages from itself and crashes before it
-- explore --faults "restart 1" --set stage=5 | 0 | assertions +none fails in any run
local stage = param("stage", 2)

local worker = algorithm {
  name = "worker", provides = "work", requests = { BEGIN = {} },
  messages = { CONTINUE = "continue", REPORT = "report", FINISH = "finish" },
  stable = { stage = 0 },
  on_boot = function(me, recovering)
    me:check(me.stage ~= stage, "this stage is never interrupted")
    if not recovering then me:send(me.id, "FINISH") me.stage = 1 end
  end,
  on_request = { BEGIN = function(me) me:send(me.id, "CONTINUE") me.stage = 2 end },
  on_message = {
    CONTINUE = function(me) me:send(me.id, "REPORT") me.stage = 3 end,
    REPORT = function(me) me.stage = 4 me:send(1, "FINISH") me.stage = 0 end,
    FINISH = function(me) me.stage = 0 end,
  },
}

return scenario {
  nodes = 2, run = worker {}, duration = "1s", faults = { at("1ms", request(0, "BEGIN")) },
}
