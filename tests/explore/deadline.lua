-- The clock of a search is late, so the step fails there. In a run, PING arrives before 7 ms.
-- explore | 2 | compares its clock with 50.0 ms after the start
-- explore --set form=assert | 2 | compares its clock with 50.0 ms after the start
-- explore --set form=error | 2 | compares its clock with 50.0 ms after the start
-- explore --set form=accepts | 2 | compares its clock with 50.0 ms after the start
-- explore --set form=unset | 2 | compares its clock with 50.0 ms after the start
-- explore --set form=number | 2 | uses /, // or % on a time of its clock
-- explore --set form=age --untimed | 2 | depends on the time; leave out --untimed
-- A failure that a run has is still a violation.
-- explore --set limit=1 | 1 | ping failed in on_message of node 1: deadline
local form, limit = param("form", "check"), param("limit", 50)
local function check(me) me:check(me:clock() < limit * ms, "deadline") end
local forms = {
  check = check,
  assert = function(me) assert(me:clock() < limit * ms) end,
  error = function(me) if me:clock() > limit * ms then error("late") end end,
  accepts = function() end,
  unset = function(me) me:check(me:clock() - me.never < limit * ms, "deadline") end,
  number = function(me) me:check(me:clock() / ms < limit, "deadline") end,
  age = function(me) me:check(me:clock() - me.booted >= 1 * ms, "too early") end,
}
local ping = algorithm {
  name = "ping", provides = "service", requests = { GO = {} },
  messages = { PING = "ping" }, state = { never = 0 * ms, booted = 0 * ms },
  on_boot = function(me) me.booted = me:clock() end,
  on_request = { GO = function(me) me:send(1, "PING") end },
  accepts = form == "accepts" and { PING = function(me) return assert(me.booted < 50 * ms) end }
    or nil,
  on_message = { PING = forms[form] },
}
return scenario { nodes = 2, run = ping {}, duration = "1s",
  links = { latency = uniform("1ms", "5ms") }, faults = { at("1ms", request(0, "GO")) } }
