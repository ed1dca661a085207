-- An invariant counts in each state between two events, also if it is true again at the same
-- instant. It does not count between the components of a stack.
-- explore | 1 | few +violated
-- explore --set busy=2 | 0 | few +holds
-- explore --set busy=2 | 0 | whole +holds
-- explore --set busy=2 --set timed=true | 3 | few .*reads a time of a node
-- repeated | is false at .*: 2 are busy
local busy, timed = param("busy", 1), param("timed", false)

local lower = algorithm {
  name = "lower", provides = "work", requests = { WORK = {} }, messages = { END = {} },
  state = { is_busy = false, works = 0, since = 0 * ms },
  on_request = {
    WORK = function(me) me.is_busy = true me.works = me.works + 1 me:send(me.id, "END") end,
  },
  on_message = { END = function(me) me.is_busy = false end },
}
local upper = algorithm {
  name = "upper", uses = { "work" }, messages = { GO = {} }, state = { orders = 0 },
  on_boot = function(me) if me.id == 0 then me:send(1, "GO") me:send(2, "GO") end end,
  on_message = { GO = function(me) me.orders = me.orders + 1 me:request("work", "WORK") end },
}

property("few", "at most one node is busy", function(run)
  local count = 0
  for _, node in pairs(run.nodes) do count = count + (node.is_busy and 1 or 0) end
  if timed and run.nodes[0].since > 1 * s then return "it is late" end
  if count > busy then return count .. " are busy" end
end, { at = "any" })

property("whole", "each order is work", function(run)
  if state(1, "orders") ~= run.nodes[1].works then return "one is missing" end
end, { at = "any" })

return scenario { nodes = 3, run = upper { work = lower {} }, duration = "1s" }
