-- A node stores two times as numbers. Another handler subtracts them, but does not read its clock.
-- explore | 2 | field 'start' of the state of .*watch contains a time, .* declared as DASIM_TIME
-- explore --untimed | 2 | what a node does depends on the time
local watch = algorithm {
  name = "watch", messages = { STOP = "stop", CHECK = "check" }, state = { start = 0, stop = 0 },
  on_boot = function(me)
    if me.id == 0 then me:send(1, "STOP") else me.start = me:clock() // ns end
  end,
  on_message = {
    STOP = function(me) me.stop = me:clock() // ns me:send(0, "CHECK") end,
    CHECK = function(me)
      if me.id == 0 then me:send(1, "CHECK") else me:check(me.stop - me.start < 9000000) end
    end,
  },
}

return scenario {
  nodes = 2, run = watch {}, duration = "1s",
  links = { latency = exponential("1ms", { min = "1ms", max = "10ms" }) },
}
