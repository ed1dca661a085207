-- Node 3 asks once for votes. "crashes": it waits for one vote too many. "split": a vote is lost.
local fault, repaired = param("fault", "crashes"), param("repaired", false)

local vote = algorithm {
  name = "vote", provides = "work", requests = { GO = {} }, indications = { DONE = {} },
  messages = { ASK = {}, YES = {} }, state = { votes = per_node(false) },
  on_request = { GO = function(me)
    me.votes[me.id] = true
    me:broadcast("ASK")
    if repaired then me:broadcast("ASK") end
  end },
  on_message = {
    ASK = function(me, m) me:send(m.from, "YES") end,
    YES = function(me, m)
      me.votes[m.from] = true
      local more = fault == "crashes" and not repaired and 1 or 0
      if me.votes:count() >= me.majority + more then me:indicate("DONE") end
    end,
  },
}

property("answered", "a GO has a DONE", function(run)
  if #run.GO > 0 and #run.DONE == 0 then return "no answer" end
end)

if fault == "crashes" then
  return scenario { nodes = 5, run = vote {}, duration = "100ms",
    faults = { at("5ms", request(3, "GO")), at("1ms", crash(1)), at("1ms", crash(4)) } }
end
return scenario { nodes = 4, run = vote {}, duration = "100ms",
  faults = { at("5ms", request(3, "GO")), at("1ms", partition({ 2 })), drop("YES", nth(1)) } }
