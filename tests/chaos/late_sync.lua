-- Can two nodes win if a node sends its vote before the vote is on the disk?
local late = param("late", true, "the sync follows the message")
local crashes = param("crashes", true, "the scenario has its own random crashes")

local voting = algorithm {
  name = "voting", provides = "voting",
  requests = { RUN = {} }, indications = { WON = {} },
  messages = { ASK = "vote for me", YES = "you have my vote" },
  state = { votes = 0 }, stable = { voted = false },
  on_boot = function(me) me:sync() end,
  on_request = { RUN = function(me) me:send(all(), "ASK") end },
  on_message = {
    ASK = function(me, m)
      if me.voted then return end
      me.voted = true
      if not late then me:sync() end
      me:send(m.from, "YES")
      me:sync()
    end,
    YES = function(me)
      me.votes = me.votes + 1
      if me.votes == me.majority then me:indicate("WON") end
    end,
  },
}

property("one_winner", "at most one node wins", function(run)
  if #run.WON > 1 then return "two nodes have won", run.WON[2] end
end)

local faults = { at("1ms", request(0, "RUN")), at("10ms", request(1, "RUN")) }
if crashes then
  faults[3] = every(exponential("20ms"), crash(random_node(),
    { lasts = "1ms", after_sends = 1, immediately = true, stable = "unsynced lost" }))
end

return scenario {
  nodes = 3, run = voting {}, duration = "100ms", links = { latency = exponential("10ms") },
  faults = faults,
}
