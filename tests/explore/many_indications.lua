-- One step can have more operations than a row has room for changes.
-- explore | 0 | all_are_seen +holds in all runs
local many = algorithm {
  name = "many", requests = { GO = {} }, indications = { OUT = {} },
  on_request = { GO = function(me) for _ = 1, 5000 do me:indicate("OUT") end end },
}
property("all_are_seen", "there are 5000 indications", function(run)
  if #run.OUT ~= 5000 then return #run.OUT .. " instead" end
end)
return scenario { nodes = 1, run = many {}, duration = "1s", faults = { at(0, request(0, "GO")) } }
