-- Node 1 is busy and idle in turn. A JOB that waits there is handled when it is idle.
-- explore | 0 | served +holds in all runs
-- explore --set stays_busy=true | 1 | served +violated
local stays_busy = param("stays_busy", false)
local worker = algorithm {
  name = "worker", provides = "work", requests = { GO = {} }, indications = { DONE = {} },
  messages = { TOKEN = "token", JOB = "job" }, state = { busy = false },
  accepts = { JOB = function(me) return not me.busy end },
  on_request = { GO = function(me)
    me:send(1, "TOKEN") me:send(1, "JOB")
  end },
  on_message = {
    TOKEN = function(me, m) me.busy = stays_busy or not me.busy me:send(m.from, "TOKEN") end,
    JOB = function(me) me:indicate("DONE") end,
  },
}
property("served", "the job is done in the end", function(run)
  if #run.DONE == 0 then return "not done" end
end, { liveness = true })
return scenario {
  nodes = 2, run = worker {}, links = { latency = uniform("1ms", "3ms") }, duration = "100ms",
  faults = { at("1ms", request(0, "GO")) },
}
