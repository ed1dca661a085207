-- Two payments overtake the MARKER. The slow payment in the other direction is harmless.
local function record(me)
  if not me.recorded then me:broadcast("MARKER") end
  me.recorded = true
end
local bank = algorithm {
  name = "bank", provides = "snapshot", promises = { "consistent_cut" },
  requests = { SNAPSHOT = {}, PAY = {} }, indications = { RECORDED = {} },
  messages = { MONEY = {}, MARKER = {} }, state = { recorded = false },
  on_request = { SNAPSHOT = record, PAY = function(me) me:broadcast("MONEY") end },
  on_message = { MONEY = function() end, MARKER = function(me)
    record(me)
    me:indicate("RECORDED")
  end },
}
return scenario { nodes = 2, run = bank {}, duration = "1s", faults = {
  at("10ms", request(0, "SNAPSHOT")), delay("MARKER", nth(1), "5ms"),
  at("11ms", request(0, "PAY")), at("13ms", request(0, "PAY")),
  at("11ms", request(1, "PAY")), delay("MONEY", nth(1), "7ms", { from = 1 }),
} }
