-- A request of at() comes after the messages that an event of on_boot sends at the same instant,
-- and before those that they cause.
-- explore | 1 | The same as a scenario
-- explore --untimed | 1 | The same as a scenario
-- explore --set by=message | 1 | The same as a scenario
-- explore --set by=restart --faults "restart 1" | 1 | The same as a scenario
-- explore --set by=request | 0 | none fails
-- explore --set late=true | 0 | none fails
-- explore --set put=11ms | 0 | none fails
local by, late, put = param("by", "timer"), param("late", false), param("put", "10ms")
local function start(me) me:send(me.id, late and "WAIT" or "BEGIN") end
local store = algorithm {
  name = "store", provides = "store", requests = { PUT = {}, FLUSH = {} },
  messages = { GO = "go", WAIT = "wait", BEGIN = "begin", FINISH = "finish" },
  state = { flushing = false }, stable = { has_booted = false },
  on_boot = function(me)
    if by == "timer" and me.id == 0 then me:arm("flush", "10ms") end
    if by == "message" and me.id == 1 then me:send(0, "GO") end
    if by == "restart" and me.has_booted then start(me) end
    me.has_booted = true
  end,
  on_timer = { flush = start },
  on_message = {
    GO = start,
    WAIT = function(me) me:send(me.id, "BEGIN") end,
    BEGIN = function(me) me.flushing = true me:send(me.id, "FINISH") end,
    FINISH = function(me) me.flushing = false end,
  },
  on_request = {
    FLUSH = function(me) if by == "request" then start(me) end end,
    PUT = function(me) me:check(not me.flushing, "no PUT during a flush") end,
  },
}

return scenario {
  nodes = 2, run = store {}, duration = "1s",
  faults = { at("5ms", request(0, "FLUSH")), at(put, request(0, "PUT")) },
}
