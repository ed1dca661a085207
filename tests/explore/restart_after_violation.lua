-- The violation comes while node 0 is down. It may not stay down, so the file restarts it.
-- explore --faults 'restart 1 of 0' | 1 | nobody_gives_up +violated
-- explore --faults 'crash 1 of 1, restart 1 of 0' | 1 | nobody_gives_up +violated
-- written | after_sends = 0, lasts =
-- repaired | --set patient=true
local patient = param("patient", false)
local function ask(me)
  me:send(0, "PING", {})
  me:arm("wait", "5ms")
end

local service = algorithm {
  name = "service", provides = "service", requests = { GO = {} }, indications = { DONE = {} },
  answers = { GO = "DONE" }, messages = { PING = {}, PONG = {} }, state = { gave_up = false },
  on_request = { GO = ask },
  on_message = {
    PING = function(me) me:send(1, "PONG", {}) end,
    PONG = function(me) me:disarm("wait") me:indicate("DONE", {}) end,
  },
  on_timer = { wait = function(me) if patient then ask(me) else me.gave_up = true end end },
}

property("nobody_gives_up", "node 1 does not give up while node 0 is down", function(run)
  if run.nodes[1].gave_up and not run.nodes[0].up then return "it has" end
end, { at = "any" })

return scenario {
  nodes = 2, run = service {}, links = { latency = "1ms" }, duration = "1s",
  faults = { at("2ms", request(1, "GO")) },
}
