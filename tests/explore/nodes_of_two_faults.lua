-- Each `of` in --faults limits only its own fault. Node 1 must not stay down, and must not restart.
-- explore --faults "crash 1, restart 1 of 2" | 1 | is_up +violated
-- explore --faults "crash 1 of 1, restart 1 of 2" | 1 | is_up +violated
-- explore --faults "crash 1 of 2, restart 1" | 1 | boots_once +violated
-- explore --faults "crash 1 of 2, restart 1 of 1" --set boots=2 | 0 | are among nodes 2
-- explore --faults "crash 1 of 1, restart 1 of 2" --set down=true | 0 | boots_once +holds
local boots, down = param("boots", 1), param("down", false)
local count = algorithm {
  name = "count", provides = "count", requests = { GO = {} }, stable = { boots = 0 },
  on_boot = function(me) me.boots = me.boots + 1 end,
  on_request = { GO = function(me) end },
}
property("is_up", "node 1 is up in the end", function(run)
  if not down and not run.nodes[1].up then return "it is down" end
end)
property("boots_once", "node 1 does not boot again", function(run)
  if run.nodes[1].boots > boots then return "it does" end
end)
return scenario { nodes = 3, run = count {}, duration = "1s",
  faults = { at("1ms", request(0, "GO")) } }
