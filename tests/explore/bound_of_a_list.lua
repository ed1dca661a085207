-- A bound for a list is about its entries, and the result says so.
-- explore --bound log=4 | 3 | each entry of log at most 4 \(its length is log_count\)
-- explore --bound log_count=4 | 1 | small +violated
-- explore --bound '#log=4' | 2 | did you mean 'log_count'
local writer = algorithm {
  name = "writer",
  messages = { ADD = {} },
  state = { log = list(8, 0) },
  on_boot = function(me) me:broadcast("ADD") end,
  on_message = { ADD = function(me) me.log:add(7) end },
}

property("small", "no entry is 7", function(run)
  if run.nodes[0].log[1] == 7 then return "one is" end
end, { at = "any" })

return scenario { nodes = 2, run = writer {}, duration = "1s" }
