-- One handler stores a time or a duration. Another one uses it, but does not read its clock.
-- explore --set field=took | 1 | assertions +violated
-- explore --set field=stop | 1 | assertions +violated
-- explore --set field=stop --set limit=11 | 0 | none fails in any run
-- explore --set field=stop --set unit=1s --set timer=true | 1 | assertions +violated
local field, limit = param("field", "took"), param("limit", 9)
local unit, has_timer = param("unit", 1 * ms), param("timer", false)

local function check(me)
  me:check((field == "took" and me.took or me.stop - me.start) / unit < limit, "it was fast")
end

local watch = algorithm {
  name = "watch", messages = { STOP = "stop", CHECK = "check" },
  state = { start = 0 * ms, stop = 0 * ms, took = 0 * ms },
  on_boot = function(me)
    if me.id == 0 then me:send(1, "STOP") else me.start = me:clock() end
  end,
  on_message = {
    STOP = function(me)
      if field == "took" then me.took = me:clock() - me.start else me.stop = me:clock() end
      if has_timer then me:arm("check", 11 * unit) else me:send(0, "CHECK") end
    end,
    CHECK = function(me) if me.id == 0 then me:send(1, "CHECK") else check(me) end end,
  },
  on_timer = { check = check },
}

return scenario {
  nodes = 2, run = watch {}, duration = 100 * unit,
  links = { latency = exponential(unit, { min = unit, max = 10 * unit }) },
}
