-- With a latency of 0, node 1 handles HAND_OVER before node 0 handles DONE, if it was sent first.
-- explore | 1 | never_both +violated
-- explore --untimed | 1 | never_both +violated
-- explore --set reads=operations | 1 | done_first +violated
-- explore --set reads=case | 0 | both +reached
-- explore --set latency=1ms | 0 | never_both +holds in all runs
-- explore --set done_first=true | 0 | never_both +holds in all runs
-- explore --set done_first=true --set reads=operations | 0 | done_first +holds in all runs
-- explore --own-first | 0 | handles its messages to itself at once
local done_first, reads = param("done_first", false), param("reads", "states")
local worker = algorithm {
  name = "worker", provides = "worker", indications = { BEGUN = {}, ENDED = {} },
  messages = { GO = {}, HAND_OVER = {}, DONE = {} }, state = { busy = false },
  on_boot = function(me) if me.id == 1 then me:send(0, "GO") end end,
  on_message = {
    GO = function(me)
      me.busy = true
      if done_first then me:send(0, "DONE") end
      if me:random(200) == 77 then me:send(1, "HAND_OVER") end
      if not done_first then me:send(0, "DONE") end
    end,
    DONE = function(me) me.busy = false me:indicate("ENDED") end,
    HAND_OVER = function(me) me.busy = true me:indicate("BEGUN") end,
  },
}

local function both(run) return run.nodes[0].busy and run.nodes[1].busy end

if reads == "states" then
  property("never_both", "only one node is busy", function(run)
    if both(run) then return "both are" end
  end, { at = "any" })
elseif reads == "operations" then
  property("done_first", "node 0 ends before node 1 begins", function(run)
    local first = run.history[1]
    if first and first.node == 1 then return "node 1 is first" end
  end)
end

return scenario {
  nodes = 2, run = worker {}, duration = "1s",
  links = { latency = param("latency", 0 * ms), link(1, 0, { latency = "1ms" }) },
  reach = reads == "case" and { both = both } or nil,
}
