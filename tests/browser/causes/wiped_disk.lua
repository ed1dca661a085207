-- The crash loses the first addition. The second one is only slow.
local sum = algorithm {
  name = "sum", provides = "sum", requests = { TELL = {}, ASK = {} },
  indications = { SUM = { value = 0 } },
  messages = { PLUS = {} }, stable = { count = 0 },
  on_request = {
    TELL = function(me) me:send(0, "PLUS") end,
    ASK = function(me) me:indicate("SUM", { value = me.count }) end,
  },
  on_message = { PLUS = function(me) me.count = me.count + 1 end },
}
property("complete", "the sum has both additions", function(run)
  if run.SUM[1].value ~= 2 then return "node 0 has too few", run.SUM[1] end
end)
return scenario {
  nodes = 2, run = sum {}, duration = "50ms",
  faults = {
    at("1ms", request(1, "TELL")), at("5ms", crash(0, { lasts = "1ms", stable = "lost" })),
    at("10ms", request(1, "TELL")), delay("PLUS", nth(2), "9ms"), at("30ms", request(0, "ASK")),
  },
}
