-- PONG first arrives between 3 ms and 5 ms. A run that fails later, or for another reason, does not
-- show that the shortest run of the search fails.
-- explore --set form=other | 2 | compares its clock with 50.0 ms after the start
-- explore --set form=errors | 2 | compares its clock with 50.0 ms after the start
-- explore --set form=again | 2 | compares its clock with 50.0 ms after the start
-- explore --set form=again --set limit=4ms | 2 | compares its clock with 4.00 ms after the start
-- The text of a failure shows the clock of the run.
-- explore --set form=text | 1 | node 0: slow at 5(\.[0-9]+)?ms \(line 20\)
-- explore --set form=again --set limit=2ms | 1 | node 0: late at 3ms
-- explore --set form=error | 2 | ^dasim: .*:21: slow at 5(\.[0-9]+)?ms
-- explore --set form=errors --set limit=2ms | 2 | ^dasim: .*: late$
local form, limit = param("form", "other"), param("limit", 50 * ms)
local forms = {
  other = function(me, trip) assert(me:clock() < limit, "late") assert(trip < 3 * ms, "slow") end,
  errors = function(me) if me:clock() > limit then error("late") end error("another error") end,
  again = function(me)
    me:check(me:clock() < limit, "late at " .. tostring(me:clock()))
    me:arm("go", "1ms")
  end,
  text = function(me, trip) me:check(trip < 4 * ms, "slow at " .. tostring(me:clock())) end,
  error = function(me, t) if t >= 4 * ms then error("slow at " .. tostring(me:clock())) end end,
  limit = function(_, trip) if trip >= limit then error("too slow") end end,
}
local ping = algorithm {
  name = "ping", messages = { PING = "ping", PONG = "pong" }, state = { sent = 0 * ms },
  on_boot = function(me) if me.id == 0 then me:arm("go", "1ms") end end,
  on_timer = { go = function(me) me.sent = me:clock() me:send(1, "PING") end },
  on_message = {
    PING = function(me) me:send(0, "PONG") end,
    PONG = function(me) forms[form](me, me:clock() - me.sent) end,
  },
}
return scenario { nodes = 2, run = ping {}, duration = "1s",
  links = { latency = uniform("1ms", "2ms") } }
