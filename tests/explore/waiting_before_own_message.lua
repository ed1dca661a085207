-- A JOB that waits is handled after TOKEN, and before the CLOSE that the node sends itself.
-- explore | 3 | a message waits for `accepts`
-- explore --set opens=false | 1 | served +violated
local opens = param("opens", true)
local worker = algorithm {
  name = "worker", provides = "work", requests = { GO = {} },
  messages = { TOKEN = {}, JOB = {}, CLOSE = {} }, state = { open = false, done = false },
  accepts = { JOB = function(me) return me.open end },
  on_request = { GO = function(me) me:send(1, "JOB") me:send(1, "TOKEN") end },
  on_message = {
    TOKEN = function(me, m) me.open = opens me:send(me.id, "CLOSE") me:send(m.from, "TOKEN") end,
    CLOSE = function(me) me.open = false end,
    JOB = function(me) me.done = true end,
  },
}
property("served", "the job is done in the end", function(run)
  if not run.nodes[1].done then return "not done" end
end, { liveness = true })
return scenario {
  nodes = 2, run = worker {}, links = { latency = "1ms" }, duration = "100ms",
  faults = { at("1ms", request(0, "GO")) },
}
