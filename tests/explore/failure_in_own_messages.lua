-- The fifth message of a node to itself fails. The result shows what happens before.
-- explore | 1 | one +reached in the run below
-- explore | 1 | nine +not reached before the violation
-- explore --bound n=2 | 1 | GO from node 1; then node 0 receives 5 messages from itself$
local count = algorithm {
  name = "count", messages = { GO = "go", NEXT = "next" }, state = { n = 0 },
  on_boot = function(me) if me.id == 1 then me:send(0, "GO") end end,
  on_message = {
    GO = function(me) me:send(me.id, "NEXT") end,
    NEXT = function(me) me.n = me.n + 1 me:check(me.n < 5, "n < 5") me:send(me.id, "NEXT") end,
  },
}
return scenario {
  nodes = 2, run = count {}, duration = "1s",
  reach = {
    one = function(run) return run.nodes[0].n == 1 end,
    nine = function(run) return run.nodes[0].n == 9 end,
  },
}
