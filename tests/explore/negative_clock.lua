-- With an offset, a clock can be negative, and then it is not later than a field that is still 0.
-- explore | 3 | a clock can be 0 or less
-- explore --set is_exact=true | 0 | none fails in any run
local newest = algorithm {
  name = "newest",
  messages = { NEWS = "something has happened" },
  state = { at = 0 * ms },
  on_boot = function(me) if me.id == 0 then me:send(1, "NEWS") end end,
  on_message = { NEWS = function(me) me:check(me:clock() > me.at, "old news") end },
}
return scenario {
  nodes = 2, run = newest {}, duration = "1s", links = { latency = uniform("1ms", "3ms") },
  clocks = param("is_exact", false) and {} or { offset = normal("0ms", "250us") },
}
