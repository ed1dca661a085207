-- JOB waits at node 1 from 3 ms at the latest, so it is handled directly after OPEN.
-- explore | 3 | a message waits for `accepts`
-- explore --set checks=true | 3 | a message waits for `accepts`
-- explore --set ticks=true | 3 | a message waits for `accepts`
-- JOB can arrive after CLOSE.
-- explore --set longest=7ms | 1 | served +violated
-- JOB waits for ever.
-- explore --set opens=false | 1 | served +violated
local checks, ticks, opens = param("checks", false), param("ticks", false), param("opens", true)
local worker = algorithm {
  name = "worker", provides = "work", requests = { GO = {} },
  messages = { JOB = {}, OPEN = {}, CLOSE = {} }, state = { open = false, done = false },
  accepts = { JOB = function(me) return me.open end },
  on_request = { GO = function(me) me:send(1, "JOB") me:arm("later", "5ms") end },
  on_timer = {
    later = function(me)
      if opens then me:send(1, "OPEN") end
      me:send(1, "CLOSE")
      if ticks then me:arm("tick", "5ms") end
    end,
    tick = function(me) me:arm("tick", "5ms") end,
  },
  on_message = {
    OPEN = function(me) me.open = true end,
    CLOSE = function(me)
      me:check(not checks or not me.open or me.done, "the job comes first")
      me.open = false
    end,
    JOB = function(me) me.done = true end,
  },
}
property("served", "the job is done in the end", function(run)
  if not run.nodes[1].done then return "not done" end
end, { liveness = true })
return scenario {
  nodes = 2, run = worker {}, duration = "100ms", faults = { at("1ms", request(0, "GO")) },
  links = { latency = uniform("1ms", param("longest", "2ms")) },
}
