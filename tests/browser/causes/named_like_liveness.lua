-- Node 0 announces termination too early: the job is still in flight. The later loss is harmless.
local a = algorithm { name = "detect", provides = "detection", requests = { START = {} },
  indications = { ANNOUNCE = {} },
  messages = { JOB = "job", BYE = "bye" }, state = { done = false },
  on_request = { START = function(me)
    me:send(1, "JOB") me:indicate("ANNOUNCE") me:arm("bye", "500ms")
  end },
  on_timer = { bye = function(me) me:send(1, "BYE") end },
  on_message = { JOB = function(me) me.done = true end, BYE = function() end } }
property("termination", "nobody has announced too early at the end of the run", function(run)
  local e = run.ANNOUNCE[1]
  if e and not run.nodes[1].done then return "node 0 announces, but node 1 has work", e end
end, { at = "ANNOUNCE" })
return scenario { nodes = 2, run = a {}, duration = "1s",
  faults = { at("1ms", request(0, "START")), drop("BYE", nth(1)) } }
