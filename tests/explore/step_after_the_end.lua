-- The assertion would fail at 100 ms.
-- explore | 3 | but the runs of the scenario end at 50.0 ms
-- explore --set settle=true | 3 | but the runs of the scenario end at 50.0 ms
-- explore --set duration=1s | 1 | assertions +violated
local counter = algorithm {
  name = "counter", state = { rounds = 0 },
  on_boot = function(me) me:arm("round", "10ms") end,
  on_timer = { round = function(me)
    me.rounds = me.rounds + 1
    me:check(me.rounds < 10, "few rounds")
    me:arm("round", "10ms")
  end },
}

return scenario {
  nodes = 2, run = counter {}, duration = param("duration", "50ms"),
  settle = param("settle", false) and "20ms" or nil,
}
