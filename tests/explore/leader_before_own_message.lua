-- explore | 1 | one_leader_per_term +violated
-- Node 0 leads for no time only if a second message comes before its message to itself.
local function lead(me)
  me:indicate("LEADER", { leader = me.id })
  me:indicate("LEADER", { leader = nobody })
end

local a = algorithm {
  name = "a", provides = "election", promises = { "one_leader_per_term" },
  state = { busy = false }, messages = { DONE = {}, M = {} },
  on_boot = function(me) me:broadcast("M") if me.id == 1 then me:send(0, "M") end end,
  on_request = { ELECT = function() end },
  on_message = { M = function(me)
    if me.id == 1 then me:indicate("LEADER", { leader = 1 })
    elseif not me.busy then me.busy = true me:send(me.id, "DONE")
    elseif me:random(200) == 7 then lead(me) end
  end,
  DONE = function(me) me.busy = false end },
}
return scenario { nodes = 2, run = a {}, duration = "1s" }
