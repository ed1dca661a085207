-- With shuffle_ties, the requests of a node at the same time come in each order, and each once.
-- explore | 1 | wrong order
-- explore --set wrong=87654321 | 0 | none fails
-- explore --set wrong=76543218 | 1 | wrong order
-- explore --set wrong=11345678 | 0 | none fails
-- explore --set shuffle=false | 0 | none fails
-- explore --set timer=true | 1 | wrong order
-- explore --set count=11 | 2 | more than 10 requests at the same time
-- repeated | wrong order
local wrong, has_timer = param("wrong", 35172648), param("timer", false)
local digits = algorithm {
  name = "digits", state = { number = 0 }, requests = { PUSH = { digit = 0 } },
  on_request = { PUSH = function(me, r)
    me.number = me.number * 10 + r.digit
    if has_timer then me:arm("idle", 5 * ms) end
    me:check(me.number ~= wrong, "wrong order")
  end },
  on_timer = has_timer and { idle = function() end } or nil,
}

local faults = { at("2ms", request(0, "PUSH", { digit = 8 })) }
for digit = 1, param("count", 7) do
  faults[#faults + 1] = at("1ms", request(0, "PUSH", { digit = digit }))
end
return scenario {
  nodes = 1, run = digits {}, duration = "1s", shuffle_ties = param("shuffle", true),
  faults = faults,
}
