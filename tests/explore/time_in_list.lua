-- explore --set how=find | 1 | assertions +violated
-- explore --set how=record | 1 | assertions +violated
-- explore --set how=lists | 1 | assertions +violated
-- explore --set how=age | 1 | assertions +violated
-- explore --set how=find --set wait=3ms | 0 | none fails in any run
-- explore --set how=text | 0 | no handler decides by a text
-- A search sees a comparison of times, also if find() or == of two lists makes it.
local how, wait = param("how", "find"), param("wait", 2 * ms)
local is_due = {
  find = function(me) return me.due:find(me:clock()) end,
  record = function(me) return me.entries:find { due = me:clock() } end,
  lists = function(me) me.now:add(me:clock()) return me.due == me.now end,
  age = function(me) me.now:add(wait) return me.now:find(me:clock() - me.due[1] + wait) end,
  text = function(me) me:note("at " .. tostring(me:clock())) end,
}
local a = algorithm {
  name = "a", requests = { GO = {} }, messages = { PING = {}, PONG = {} },
  state = { due = list(1, 0 * ms), now = list(1, 0 * ms), entries = list(1, { due = 0 * ms }) },
  on_request = { GO = function(me)
    me.due:add(me:clock() + wait)
    me.entries:add { due = me:clock() + wait }
    me:send(1, "PING")
  end },
  on_message = {
    PING = function(me) me:send(0, "PONG") end,
    PONG = function(me) me:check(not (is_due[how](me) and me:random(250) == 77), "is due") end,
  },
}
return scenario { nodes = 2, run = a {}, duration = "1s", faults = { at("1ms", request(0, "GO")) } }
