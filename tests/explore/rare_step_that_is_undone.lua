-- With one of 300 values, the node is bad for a moment. Each step ends in the same state.
-- explore | 3 | not all random numbers were tried, but they matter
-- explore --set form=lower | 3 | not all random numbers were tried, but they matter
local form = param("form", "own")
local lower = algorithm {
  name = "lower", provides = "disk", requests = { FLUSH = {} }, indications = { FLUSHED = {} },
  on_request = { FLUSH = function(me) me:indicate("FLUSHED") end },
}
local upper = algorithm {
  name = "upper", uses = { "disk" }, requests = { GO = {} }, messages = { REPAIR = "repair" },
  state = { bad = false },
  on_request = { GO = function(me)
    me.bad = me:random(300) == 300
    if form == "lower" then me:request("disk", "FLUSH")
    elseif me.bad then me:send(me.id, "REPAIR") end
  end },
  on_message = { REPAIR = function(me) me.bad = false end },
  on_indication = { FLUSHED = function(me) me.bad = false end },
}
property("good", "the node is never bad", function(run)
  if run.nodes[0].bad then return "it is" end
end, { at = form == "lower" and { request = "FLUSH" } or "any" })
return scenario { nodes = 1, run = upper { disk = lower {} }, duration = "1s",
  faults = { at("1ms", request(0, "GO")) } }
