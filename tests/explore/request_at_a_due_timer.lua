-- The second request and the timer have the same time. A run of this file handles the timer first.
-- explore | 1 | The scenario moves a request a little. With your own times
-- written | Events of one instant can have another order
local a = algorithm {
  name = "a", provides = "work", requests = { GO = {} }, state = { expired = 0 },
  on_request = { GO = function(me) me:arm("t", "1ms") end },
  on_timer = { t = function(me) me.expired = me.expired + 1 end },
}
property("twice", "the timer expires twice", function(run)
  if run.nodes[0].expired < 2 then return "only once" end
end, { liveness = true })
return scenario {
  nodes = 2, run = a {}, links = { latency = "1ms" }, duration = "100ms",
  faults = { at("1ms", request(0, "GO")), at("2ms", request(0, "GO")) },
}
