-- A node measures a round trip. A violation needs latencies that the links can have, and a fraction
-- of the round trip does not make the ticks shorter and shorter.
-- explore --set form=estimate | 0 | holds in all runs
-- explore --set form=estimate --set back=100ms --set forth=100ms | 3 | does not know the age
-- explore --set form=estimate --set back=2ms | 1 | right +violated
-- explore --set form=quotient --set back=5ms | 0 | holds in all runs
-- explore --set form=half --set most=5ms | 1 | ticks of 1.00 ms
-- explore --set form=half --set most=3ms | 0 | ticks of 1.00 ms
-- explore --set form=third --set most=5ms | 0 | ticks of 1.00 ms
-- explore --set form=stored --set most=3ms | 0 | holds in all runs
-- explore --set form=equal --set forth=10ms --set back=10ms --set most=20ms | 1 | right +violated
-- explore --set form=sent --set most=3ms | 2 | compares durations .* fraction of a measured time
local form, forth, most = param("form", "half"), param("forth", 1 * ms), param("most", 0 * ms)

local function is_wrong(me, m)
  local trip = me:clock() - me.sent
  if form == "estimate" then
    return m.t + trip / 2 ~= me:clock()
  elseif form == "quotient" then
    return trip / ms ~= 6
  elseif form == "stored" then
    me.half = trip / 2
    return me.half > 2 * ms
  elseif form == "equal" then
    return trip * 0.8 == 20 * ms
  elseif form == "sent" then
    me:send(1, "HALF", { t = trip / 2 })
    return false
  end
  return trip / (form == "half" and 2 or 3) > 2 * ms
end

local cristian = algorithm {
  name = "cristian", provides = "time", requests = { SYNC = {} },
  messages = { ASK = {}, TIME = { t = 0 * ms }, HALF = { t = 0 * ms } },
  state = { sent = 0 * ms, half = 0 * ms, wrong = false },
  on_request = { SYNC = function(me) me.sent = me:clock() me:send(1, "ASK") end },
  on_message = {
    ASK = function(me, m) me:send(m.from, "TIME", { t = me:clock() }) end,
    TIME = function(me, m) me.wrong = is_wrong(me, m) end,
    HALF = function(me, m) me.wrong = m.t > 2 * ms end,
  },
}
property("right", "the round trip is as expected", function(run)
  if run.nodes[0].wrong then return "it is not" end
end)
return scenario {
  nodes = 2, run = cristian {}, duration = "1s",
  links = { latency = most > 0 * ms and uniform(forth, most) or forth,
            link(1, 0, { latency = param("back", "1ms") }) },
  faults = { at("1ms", request(0, "SYNC")) },
}
