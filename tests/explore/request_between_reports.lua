-- A request of at() to one node comes between two messages of another node to itself.
-- explore | 1 | The same as a scenario
local reporter = algorithm {
  name = "reporter", provides = "reports", requests = { ASK = {} }, indications = { REPORT = {} },
  messages = { FIRST = "first", SECOND = "second" },
  on_boot = function(me) if me.id == 0 then me:arm("report", "10ms") end end,
  on_timer = { report = function(me) me:send(me.id, "FIRST") end },
  on_message = {
    FIRST = function(me) me:indicate("REPORT") me:send(me.id, "SECOND") end,
    SECOND = function(me) me:indicate("REPORT") end,
  },
  on_request = { ASK = function() end },
}
property("together", "nothing comes between the reports", function(run)
  if #run.history == 3 and run.history[2].name == "ASK" then return "ASK does" end
end)

return scenario {
  nodes = 2, run = reporter {}, duration = "1s", faults = { at("10ms", request(1, "ASK")) },
}
