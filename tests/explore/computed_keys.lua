-- The counterexample does not depend on how the file spells its keys.
-- explore | 1 | The same as a scenario
local a = algorithm {
  name = "a", messages = { A = "a", B = "b" }, state = { has_b = false },
  on_boot = function(me) if me.id == 0 then me:send(1, "A") me:send(1, "B") end end,
  on_message = {
    A = function(me) me:check(not me.has_b, "order") end,
    B = function(me) me.has_b = true end,
  },
}
local key = "links"
return scenario { nodes = 2, run = a {}, ["duration"] = "1s", [key] = { latency = "2ms" } }
