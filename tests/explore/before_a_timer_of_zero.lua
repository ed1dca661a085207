-- A message of on_boot arrives between a request and the timer of 0 that the request arms.
-- explore | 1 | The same as a scenario
local worker = algorithm {
  name = "worker", provides = "work", requests = { GO = {} },
  messages = { HELLO = "hello" },
  state = { busy = false, disturbed = false },
  on_boot = function(me) if me.id == 1 then me:send(0, "HELLO") end end,
  on_request = { GO = function(me) me.busy = true me:arm("done", 0 * ms) end },
  on_message = { HELLO = function(me) me.disturbed = me.busy end },
  on_timer = { done = function(me) me.busy = false me:check(not me.disturbed, "undisturbed") end },
}

return scenario {
  nodes = 2, run = worker {}, duration = "1s", links = { latency = uniform("1ms", "3ms") },
  faults = { at("2ms", request(0, "GO")) },
}
