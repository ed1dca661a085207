-- A node calculates with a measured latency. It fails only if the latency is between two ticks.
-- explore --set how=timer | 1 | the latency is short or long
-- explore --set how=deadline | 1 | the latency is short or long
-- explore --set how=stored | 1 | the latency is short or long
-- explore --set how=divided | 1 | the latency is short or long
-- explore --set how=timer --set longest=1ms | 0 | assertions +none fails in any run
local function check(me, is_between) me:check(not is_between, "the latency is short or long") end

local use = ({
  timer = function(me, age) me:arm("timeout", 3 * age) end,
  deadline = function(me, age) me.deadline = me:clock() + 3 * age end,
  stored = function(me, age)
    me.age = age
    check(me, me.age > 1 * ms and me.age < 2 * ms)
  end,
  divided = function(me, age) check(me, age / ms > 1 and age / ms < 2) end,
})[param("how", "timer")]

local meter = algorithm {
  name = "meter", messages = { PING = { sent = 0 * ms } },
  state = { is_open = false, age = 0 * ms, deadline = 0 * ms },
  on_boot = function(me)
    if me.id == 0 then me:send(1, "PING", { sent = me:clock() }) else me:arm("open", "5ms") end
  end,
  on_message = { PING = function(me, m) use(me, me:clock() - m.sent) end },
  on_timer = {
    open = function(me)
      me.is_open = true
      me:arm("close", "2ms")
      if me.deadline == 0 * ms then return end
      check(me, me.deadline >= me:clock() and me.deadline <= me:clock() + 2 * ms)
    end,
    close = function(me) me.is_open = false end,
    timeout = function(me) check(me, me.is_open) end,
  },
}

return scenario {
  nodes = 2, run = meter {}, duration = "1s",
  links = { latency = uniform(1 * ms, param("longest", 2 * ms)) },
}
