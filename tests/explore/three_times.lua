-- A handler compares two round trips. Equal distances of the stored times would hide this.
-- explore | 1 | assertions +violated
-- explore --set timer=true | 1 | assertions +violated
-- explore --set limit=9ms | 0 | none fails in any run
local limit, has_timer = param("limit", 7 * ms), param("timer", false)

local function check(me)
  me:check((me.at[3] - me.at[2]) - (me.at[2] - me.at[1]) < limit, "the round trips are similar")
end

local function ping(me)
  if #me.at == 3 then return check(me) end
  me.at:add(me:clock())
  if #me.at == 3 and has_timer then me:arm("check", "20ms") else me:send(1, "PING") end
end

local watch = algorithm {
  name = "watch", messages = { PING = "ping", PONG = "pong" }, state = { at = list(3, 0 * ms) },
  on_boot = function(me) if me.id == 0 then ping(me) end end,
  on_message = { PING = function(me) me:send(0, "PONG") end, PONG = ping },
  on_timer = { check = check },
}

return scenario {
  nodes = 2, run = watch {}, duration = "1s",
  links = { latency = exponential("1ms", { min = "1ms", max = "5ms" }) },
}
