-- Node 0 has one timer for both peers, so the answers of node 1 arm it anew for ever.
-- explore --untimed --faults "crash 1 of 2" | 1 | crash_is_noticed +violated
-- explore --untimed --faults "crash 1 of 2" --set renews=false | 0 | is_noticed +holds
local renews = param("renews", true)
local watch = algorithm {
  name = "watch", provides = "watching", requests = { WATCH = {} }, indications = { SUSPECT = {} },
  messages = { PING = "there?", PONG = "yes" }, state = { suspects = false },
  on_request = { WATCH = function(me) me:broadcast("PING") me:arm("dog", "5ms") end },
  on_message = {
    PING = function(me, m) me:send(m.from, "PONG") end,
    PONG = function(me, m)
      me:send(m.from, "PING")
      if renews then me:arm("dog", "5ms") end
    end,
  },
  on_timer = { dog = function(me) me.suspects = true end },
}
property("crash_is_noticed", "if node 2 is down, node 0 suspects somebody in the end", function(run)
  if not run.nodes[2].up and not run.nodes[0].suspects then return "node 0 suspects nobody" end
end, { liveness = true })
return scenario {
  nodes = 3, run = watch {}, links = { latency = "1ms" }, duration = "100ms",
  faults = { at("1ms", request(0, "WATCH")) },
}
