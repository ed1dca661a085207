-- `nobody` is not higher than a bound. Of two bounds for one field, the lower one counts.
-- explore --bound leader=1 | 1 | The same as a scenario
-- explore --bound got=9 --bound got=0 | 1 | got at most 0$|got at most 0[;,]
local a = algorithm {
  name = "a", messages = { A = "a", B = "b", C = "c" }, state = { leader = nobody, got = 0 },
  on_boot = function(me) me.leader = 0 if me.id == 0 then me:send(1, "A") me:send(1, "B") end end,
  on_message = {
    A = function(me) me.got = 1 end,
    B = function(me) if me.got == 0 then me.leader = nobody me:send(0, "C") end end,
    C = function(me) me:check(false, "B has overtaken A") end,
  },
}
return scenario { nodes = 2, run = a {}, duration = "1s" }
