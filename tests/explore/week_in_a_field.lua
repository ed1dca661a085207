-- A duration of a week has the size of a time of the search's clock. Taken for such a time, this
-- deadline would be over, and the assertion would never be tested.
-- explore | 2 | a field has a duration of 6.5 to 26 days
-- explore --set given=default | 2 | a field has a duration of 6.5 to 26 days
-- explore --set given=request | 2 | a field has a duration of 6.5 to 26 days
-- explore --set given=constant --set days=30 | 2 | compares its clock with 2592000 s
local given, deadline = param("given", "handler"), param("days", 7) * 86400 * s
local trial = algorithm {
  name = "trial", requests = { SET = {}, GO = { ends = 0 * ms } },
  state = { ends = given == "default" and deadline or 0 * ms, started = 0 * ms },
  on_boot = function(me) me.started = me:clock() end,
  on_request = {
    SET = function(me) if given == "handler" then me.ends = deadline end end,
    GO = function(me, m)
      local ends = given == "constant" and deadline or given == "request" and m.ends or me.ends
      if (me:clock() < ends) == (given ~= "constant") then me:check(me:random(256) > 1, "bad") end
    end,
  },
}
return scenario { nodes = 1, run = trial {}, duration = "1s", faults = {
  at("1ms", request(0, "SET")),
  at("2ms", request(0, "GO", { ends = given == "request" and deadline or 0 * ms })),
} }
