-- A message arrives at the instant of a restart, before the one that on_boot sends to its own node.
-- explore --faults "restart 1" | 1 | starts again; what it sends itself arrives later
-- explore --faults "restart 1" --own-first | 0 | handles its messages to itself at once
-- explore --faults "crash 1" | 0 | no node crashes within on_boot
-- explore --faults "crash 1 of 0" | 0 | stay down$
-- explore --faults "pause 1" | 3 | a pause or .service_time. can delay a message of a node
-- explore --faults "pause 1" --own-first | 0 | handles its messages to itself at once
-- explore --set at=0ms | 3 | a request at time 0.* overtakes a message
local asks_at = param("at", 1 * ms)

local server = algorithm {
  name = "server", provides = "work", requests = { ASK = {} },
  messages = { LOAD = "load", READY = "ready", START = "start", HELLO = "hello" },
  state = { is_ready = false },
  on_boot = function(me) me:send(0, me.id == 0 and "LOAD" or "START") end,
  on_request = {
    ASK = function(me)
      me:check(me.is_ready or asks_at > 0 * ms or me:random(200) > 1, "it is ready for requests")
      me:send(1, "HELLO")
    end,
  },
  on_message = {
    START = function() end,
    LOAD = function(me) me:send(0, "READY") end,
    READY = function(me) me.is_ready = true end,
    HELLO = function(me)
      if me.id == 1 then me:send(0, "HELLO") else me:check(me.is_ready, "it is ready") end
    end,
  },
}

return scenario {
  nodes = 2, run = server {}, duration = "1s",
  faults = { at(asks_at, request(0, "ASK")) },
}
