-- A node repeats a message to all nodes, itself included, so its messages to itself pile up.
-- explore --keep --states 200 | 3 | With --own-first, a node handles them
-- explore --keep --own-first | 0 | complete
local function push(me)
  for n = 0, me.nodes - 1 do
    if not me.acked[n] then me:send(n, "ORD") me:arm("retry", "10ms") end
  end
end
local a = algorithm {
  name = "retry", provides = "x", requests = { GO = {} }, indications = { DONE = {} },
  messages = { ORD = {}, ACK = {} }, state = { acked = per_node(false), done = false },
  on_request = { GO = push }, on_timer = { retry = push },
  on_message = {
    ORD = function(me)
      if not me.done then me.done = true me:indicate("DONE") end
      me:send(0, "ACK")
    end,
    ACK = function(me, m) me.acked[m.from] = true end,
  },
}
property("twice", "at most two DONE", function(run)
  if #run.DONE > 2 then return "more", run.DONE[3] end
end)
return scenario { nodes = 2, run = a {}, duration = "1s", faults = { at("1ms", request(0, "GO")) } }
