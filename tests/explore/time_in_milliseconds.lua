-- A field is declared as a time, but the node stores milliseconds in it.
-- explore | 2 | field 'since' of the state of .*watch .* must hold nanoseconds of dasim_clock
local watch = algorithm {
  name = "watch", messages = { GO = "go" }, state = { since = 0 * ms },
  on_boot = function(me)
    if me.id == 0 then me:send(1, "GO") end
  end,
  on_message = { GO = function(me) me.since = me:clock() // ms * ns end },
}

return scenario { nodes = 2, run = watch {}, duration = "1s" }
