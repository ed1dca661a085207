-- A handler does something else for a window of ages of a message. Its node stores no time.
-- explore | 1 | assertions +violated
-- explore --set max=39ms | 0 | none fails in any run
-- explore --set from=50ms --set to=50ms | 1 | assertions +violated
-- explore --set from=50ms --set to=50ms --set form=scaled | 1 | assertions +violated
-- explore --set from=50ms --set to=50ms --set form=constant | 1 | assertions +violated
-- explore --set form=remainder | 1 | assertions +violated
-- explore --set form=number | 1 | assertions +violated
-- explore --set min=30ms --set max=90ms --set to=50ms --set form=number | 1 | a division by 1.00 ms
-- explore --set from=50ms --set to=50ms --set form=number | 3 | divides the age of a stored time
local from, to, form = param("from", 40 * ms), param("to", 60 * ms), param("form", "plain")

local function is_in_window(age)
  if form == "scaled" then return 1000 * age >= 1000 * from and -age * 1000 >= -to * 1000 end
  if form == "remainder" then return age % (100 * ms) >= from and age % (100 * ms) <= to end
  if form == "number" then return age / ms >= from / ms and age / ms <= to / ms end
  if form == "constant" and from < from then return false end -- a comparison without a difference
  return age >= from and age <= to
end

local dated = algorithm {
  name = "dated", messages = { HELLO = { "hello", sent = 0 * ms } },
  on_boot = function(me) if me.id == 0 then me:send(1, "HELLO", { sent = me:clock() }) end end,
  on_message = {
    HELLO = function(me, m) me:check(not is_in_window(me:clock() - m.sent), "it is outside") end,
  },
}

return scenario {
  nodes = 2, run = dated {}, duration = "1s",
  links = {
    latency = exponential("1ms", { min = param("min", "1ms"), max = param("max", "100ms") }),
  },
}
