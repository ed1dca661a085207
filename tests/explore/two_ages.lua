-- A handler looks at two stored times. Only exact ages violate its assertion.
-- explore --set form=ages | 1 | assertions +violated
-- explore --set form=ordered | 1 | assertions +violated
-- explore --set form=distance | 3 | compares stored times with each other
-- explore --set form=accepted | 3 | compares stored times with each other
-- explore --set form=latest | 0 | none fails in any run
local form = param("form", "ages")

local function check(me, m)
  local first, second = me:clock() - m.sent, me:clock() - me.since
  if form == "ages" then
    me:check(not (first == 11 * ms and second == 23 * ms), "these are other ages")
  elseif form == "ordered" then
    me:check(not (me.since < m.sent and first == 11 * ms), "this is another age")
  elseif form == "distance" then
    me:check(m.sent - me.since ~= 23 * ms, "this is another distance")
  elseif m.sent > me.since then
    me.since = m.sent
  end
end

local watch = algorithm {
  name = "watch", messages = { PING = "ping", PONG = { "pong", sent = 0 * ms } },
  state = { since = 0 * ms },
  accepts = form == "accepted"
    and { PONG = function(me, m) return m.sent - me.since == 23 * ms end } or nil,
  on_boot = function(me) if me.id == 0 then me.since = me:clock() me:send(1, "PING") end end,
  on_message = { PING = function(me) me:send(0, "PONG", { sent = me:clock() }) end, PONG = check },
}

return scenario {
  nodes = 2, run = watch {}, duration = "1s",
  links = { latency = exponential("1ms", { min = "1ms", max = "30ms" }) },
}
