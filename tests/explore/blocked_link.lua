-- A message that is not accepted blocks its link, also in the scenario that shows the violation.
-- explore --faults "loss 1" | 1 | arrives +violated
local gate = algorithm {
  name = "gate", messages = { OPEN = "open", ENTER = "enter", NEWS = "news" },
  state = { is_open = false, has_news = false },
  on_boot = function(me)
    if me.id == 1 then me:send(0, "OPEN") me:send(0, "ENTER") me:send(0, "NEWS") end
  end,
  accepts = { ENTER = function(me) return me.is_open end },
  on_message = {
    OPEN = function(me) me.is_open = true end,
    ENTER = function() end,
    NEWS = function(me) me.has_news = true end,
  },
}

property("arrives", "the news arrives", function(run)
  if not run.nodes[0].has_news then return "it is missing" end
end)

return scenario { nodes = 2, run = gate {}, duration = "1s", links = { fifo = true } }
