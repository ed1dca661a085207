-- A timer of more than 2^32 ticks expires, too. A latency cannot have so many.
-- explore --faults "loss 1" | 1 | 7200 s +the timer 'retry' of node 0 expires
-- explore | 0 | none fails in any run
-- explore --set back=70ms | 2 | needs ticks of 1.00 us, and a .* of 70.0 ms is longer than 65534
local pay = algorithm {
  name = "pay", messages = { PAY = "pay", OK = "booked" }, state = { booked = 0 },
  on_boot = function(me)
    if me.id == 0 then me:send(1, "PAY") me:arm("retry", "2h") end
  end,
  on_timer = { retry = function(me) me:send(1, "PAY") end },
  on_message = {
    PAY = function(me)
      me.booked = me.booked + 1
      me:check(me.booked == 1, "booked once")
      me:send(0, "OK")
    end,
    OK = function(me) me:disarm("retry") end,
  },
}
return scenario { nodes = 2, run = pay {}, duration = "3h",
  links = { latency = "1us", link(1, 0, { latency = param("back", "1us") }) } }
