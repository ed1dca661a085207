-- Messages without a sender are counted for their receiver, and the result says so.
-- explore --in-flight 1 | 1 | 1 message in flight on each link
-- explore --in-flight 1 --anonymous | 0 | 1 message in flight to each node
local a = algorithm {
  name = "a", messages = { GO = "go", A = "a", B = "b" }, state = { got = false },
  on_boot = function(me) if me.id == 0 then me:send(1, "GO") end end,
  on_message = {
    GO = function(me)
      if me.id == 1 then me:send(0, "A") me:send(2, "GO") else me:send(0, "B") end
    end,
    A = function(me) me.got = true end,
    B = function(me) me:check(me.got, "B before A") end,
  },
}
return scenario { nodes = 3, run = a {}, duration = "1s" }
