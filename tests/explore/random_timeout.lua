-- A random timeout, as in Raft. The result names the draw, and its remedy gives a proof.
-- explore | 3 | the timer 'timeout' has a random duration .line 9.; .*9 . me:random.11.
-- explore --set form=many | 3 | the timer 'timeout' has a random duration .line 10.
-- explore --set form=field | 3 | but they matter .line 11.; draw fewer numbers
-- explore --set form=few | 0 | none fails in any run
local form = param("form", "uniform")
local function go(me)
  me:send(1, "PING")
  if form == "uniform" then me:arm("timeout", uniform("10ms", "20ms")) end
  if form == "many" then me:arm("timeout", (9 + me:random(300)) * ms) end
  if form == "field" then me.number = me:random(300) end
  if form == "few" then me:arm("timeout", (9 + me:random(11)) * ms) end
end
local ping = algorithm {
  name = "ping", provides = "service", requests = { GO = {} }, state = { number = 0 },
  messages = { PING = "ping", PONG = "pong" },
  on_request = { GO = go },
  on_timer = { other = function() end, timeout = function(me) me:check(false, "timeout") end },
  on_message = {
    PING = function(me) me:send(0, "PONG") end,
    PONG = function(me) me:disarm("timeout") end,
  },
}
return scenario { nodes = 2, run = ping {}, duration = "1s",
  links = { latency = uniform("1ms", "2ms") }, faults = { at("1ms", request(0, "GO")) } }
