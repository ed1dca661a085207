-- The error of a property comes with its run, unless the search has left out requests.
-- explore | 0 | answers +holds in all runs
-- explore --faults "crash 1" | 2 | A property\(\) has an error after these steps
-- explore --set drawn=true | 3 | but the search leaves out some requests
-- explore --set drawn=true --set list=KO | 2 | KO
local list = param("list", "OK")
local tell = algorithm {
  name = "tell", provides = "tell", requests = { GO = {} }, indications = { OK = { value = 0 } },
  messages = { ASK = "are you there?" },
  on_request = { GO = function(me) me:send(1, "ASK") end },
  on_message = { ASK = function(me) me:indicate("OK") end },
}
property("answers", "the answer is 0", function(run)
  if run[list][1].value ~= 0 then return "no" end
end)
return scenario {
  nodes = 2, run = tell {}, duration = "1s",
  faults = { at("1ms", request(param("drawn", false) and random_node() or 0, "GO")) },
}
