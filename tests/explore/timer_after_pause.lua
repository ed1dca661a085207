-- After a pause, a message overtakes a timer. No run has this order, and the reason says so.
-- explore --faults "pause 1 for 20ms" | 3 | a step comes before a timer of its node that is due
local late = algorithm {
  name = "late", messages = { M = {} }, state = { over = false, bad = false },
  on_boot = function(me) me:arm("t", me.id == 1 and 10 * ms or 19 * ms) end,
  on_timer = { t = function(me) me.over = true if me.id == 0 then me:send(1, "M") end end },
  on_message = { M = function(me) me.bad = not me.over end },
}

property("timer_first", "the timer expires before the message arrives", function(run)
  if run.nodes[1].bad then return "the message is first" end
end, { at = "any" })

return scenario { nodes = 2, run = late {}, duration = "100ms" }
