-- A timer that the order of earlier steps delays must still expire before the restart.
-- explore --faults "restart 1" | 1 | p +violated
local a = algorithm { name = "a", state = { boss = false }, stable = { seen = false },
  messages = { M = {}, A = {} },
  on_boot = function(me) if me.id == 0 then me:send(1, "M") me:send(1, "M") end end,
  on_message = { M = function(me) me:arm("t", "2ms") me:send(0, "A") end,
    A = function(me) me.seen = true end },
  on_timer = { t = function(me) me.boss = true end } }
property("p", "no take-over while node 0 is down", function(run)
  local n0, n1 = run.nodes[0], run.nodes[1]
  if not n0.up and n0.seen and n1.up and n1.boss then return "node 1 is the boss" end
end, { at = "any" })
return scenario { nodes = 2, run = a {}, duration = "100ms" }
