-- Two messages arrive at the same instant. Their order does not matter, unless the node crashes
-- within the second handler, while the message of the first one waits.
-- explore --faults "restart 1" | 1 | assertions +violated
local worker = algorithm {
  name = "worker", provides = "work", requests = { ASK = {} },
  messages = { BEGIN = "begin", WRITE = "write", FINISH = "finish" },
  stable = { is_busy = false, is_writing = false },
  on_boot = function(me) me:check(not (me.is_busy and me.is_writing), "one thing at a time") end,
  on_request = { ASK = function(me) me:send(0, "BEGIN") me:send(0, "WRITE") end },
  on_message = {
    BEGIN = function(me) me:send(0, "FINISH") me.is_busy = true end,
    WRITE = function(me) me.is_writing = true me:send(1, "FINISH") me.is_writing = false end,
    FINISH = function(me) me.is_busy = false end,
  },
}

return scenario {
  nodes = 2, run = worker {}, duration = "1s", faults = { at("1ms", request(1, "ASK")) },
}
