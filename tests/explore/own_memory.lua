-- Does a search treat the promises and the answers of a memory as a run does?
-- explore | 0 | linearizable +holds in all runs
-- explore --set promise=single_writer_or_readers | 3 | not checked: the property does not
-- explore --set promise=agreement | 3 | agreement +not checked: the property needs
-- explore --set answer=WRITE_UNCERTAIN | 0 | every_process_ends +holds in all runs
-- explore --set answer=WRITE_UNCERTAIN | 0 | given up +in some runs, .* is WRITE_UNCERTAIN$
-- explore --set node=2 | 1 | every_process_ends +violated
-- explore --set object=0 | 1 | node 1 receives DONE from node 0$
-- explore --set tag=100000000 | 1 | every_process_ends +violated
local answer, tag = param("answer", "WRITE_DONE"), param("tag", 0)
local node, object = param("node", 1), param("object", 1)

local sink = algorithm {
  name = "sink", provides = "memory", promises = { param("promise", "linearizable") },
  messages = { PUT = { tag = 0 }, DONE = { tag = 0 } },
  on_request = {
    READ = function(me, m) me:indicate("READ_DONE", m) end,
    WRITE = function(me, m) me:send(0, "PUT", m) end,
  },
  on_message = {
    PUT = function(me, m) me:send(node, "DONE", m) end,
    DONE = function(me, m) me:indicate(answer, { object = object, tag = tag }) end,
  },
}

return scenario {
  nodes = 3, objects = 2, run = sink {},
  processes = { process(1, function(p) p:write(1, p:read(0) + 5) end) },
}
