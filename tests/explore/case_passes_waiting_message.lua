-- JOB waits, so it is handled between the two messages OPEN.
-- explore | 0 | passed +not reached in a run
-- explore | 0 | done +reached after
local worker = algorithm {
  name = "worker", provides = "work", requests = { GO = {} },
  messages = { JOB = {}, OPEN = {} }, state = { opened = 0, done = false },
  accepts = { JOB = function(me) return me.opened > 0 end },
  on_request = { GO = function(me) me:send(1, "JOB") me:arm("later", "5ms") end },
  on_timer = { later = function(me) me:send(1, "OPEN") me:send(1, "OPEN") end },
  on_message = {
    OPEN = function(me) me.opened = me.opened + 1 end,
    JOB = function(me) me.done = true end,
  },
}
return scenario {
  nodes = 2, run = worker {}, links = { latency = uniform("1ms", "2ms") }, duration = "100ms",
  faults = { at("1ms", request(0, "GO")) },
  reach = {
    passed = function(run) return run.nodes[1].opened == 2 and not run.nodes[1].done end,
    done = function(run) return run.nodes[1].done end,
  },
}
