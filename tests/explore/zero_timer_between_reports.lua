-- A timer of 0 of one node expires between two messages of another node to itself.
-- explore --untimed | 1 | the timer 'now' of node 1 expires
local reporter = algorithm {
  name = "reporter", provides = "reports", requests = { GO = {} }, indications = { REPORT = {} },
  messages = { FIRST = "first", SECOND = "second" },
  on_request = {
    GO = function(me) if me.id == 0 then me:send(0, "FIRST") else me:arm("now", 0 * ms) end end,
  },
  on_message = {
    FIRST = function(me) me:indicate("REPORT") me:send(me.id, "SECOND") end,
    SECOND = function(me) me:indicate("REPORT") end,
  },
  on_timer = { now = function(me) me:indicate("REPORT") end },
}
property("together", "nothing comes between the reports of node 0", function(run)
  if #run.REPORT == 3 and run.REPORT[2].node == 1 then return "a report of node 1 does" end
end)

return scenario {
  nodes = 2, run = reporter {}, duration = "1s",
  faults = { at("1ms", request(0, "GO")), at("1ms", request(1, "GO")) },
}
