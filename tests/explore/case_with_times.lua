-- The case is rare, but not unreachable.
-- explore | 0 | slow +not checked: it reads a time
-- explore --states 1 | 3 | limit of --states
local watch = algorithm {
  name = "watch", messages = { STOP = "stop" }, state = { start = 0 * ms, stop = 0 * ms },
  on_boot = function(me)
    if me.id == 0 then me:send(1, "STOP") else me.start = me:clock() end
  end,
  on_message = { STOP = function(me) me.stop = me:clock() end },
}

return scenario {
  nodes = 2, run = watch {}, duration = "1s", links = { latency = exponential("1ms") },
  reach = { slow = function(run) return run.nodes[1].stop - run.nodes[1].start > 9 * ms end },
  expect = { nodes_agree = "any" }, -- no property depends on the past
}
