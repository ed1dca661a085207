-- A property reads a node with state(). In rare runs, B overtakes A.
-- explore | 1 | a_first +violated
local a = algorithm { name = "tell", provides = "tell",
  requests = { GO = {} }, indications = { OK = {} },
  messages = { A = "a", B = "b" }, state = { first = 0 },
  on_request = { GO = function(me) me:send(1, "A") me:send(1, "B") end },
  on_message = {
    A = function(me) if me.first == 0 then me.first = 1 me:indicate("OK") end end,
    B = function(me) if me.first == 0 then me.first = 2 me:indicate("OK") end end } }
property("a_first", "A arrives first", function(run)
  if state(1, "first") == 2 then return "B was first" end
end)
return scenario { nodes = 2, run = a {}, duration = "1s",
  links = { latency = exponential("1ms", { min = "5ms" }) },
  faults = { at("1ms", request(0, "GO")) } }
