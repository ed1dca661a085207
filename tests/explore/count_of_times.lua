-- count() leaves out a time of 0, so it compares each time with the start of the run.
-- explore | 0 | no time that is compared with 0 is the very start
local greeter = algorithm {
  name = "greeter", messages = { HELLO = { at = 0 * ms } }, state = { heard = per_node(0 * ms) },
  on_boot = function(me) me:broadcast("HELLO", { at = me:clock() }) end,
  on_message = { HELLO = function(me, m)
    me.heard[m.from] = m.at
    me:check(me.heard:count() < me.nodes, "a node does not greet itself")
  end },
}

return scenario { nodes = 2, run = greeter {}, duration = "100ms" }
