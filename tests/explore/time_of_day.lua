-- A handler depends on the time since the start, but only in a short slot that no trial meets.
-- explore --set form=remainder | 2 | time since the start of the run
-- explore --set form=whole | 2 | time since the start of the run
-- explore --set form=number | 2 | time since the start of the run
-- explore --set form=stored | 2 | time since the start of the run
-- explore --set form=difference | 2 | compares its clock with 12.0 ms after the start
local form = param("form", "remainder")

local function is_in_slot(now, sent)
  if form == "remainder" then return now % (100 * ms) == 12 * ms end
  if form == "whole" then return now // ms % 100 == 12 end
  if form == "number" then return now / ms == 12 end
  if form == "stored" then return (sent + 12 * ms) % (100 * ms) == 12 * ms + 1 * ns end
  return now - 12 * ms == 0 * ms
end

local slots = algorithm {
  name = "slots", messages = { HELLO = { "hello", sent = 0 * ms } },
  on_boot = function(me) if me.id == 0 then me:send(1, "HELLO", { sent = me:clock() }) end end,
  on_message = {
    HELLO = function(me, m) me:check(not is_in_slot(me:clock(), m.sent), "it is open") end,
  },
}

return scenario {
  nodes = 2, run = slots {}, duration = "1s", links = { latency = uniform("1ms", "20ms") },
}
