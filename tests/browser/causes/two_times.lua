-- The reason of the property compares two times. The page must not cut off the second one.
local flood = algorithm {
  name = "flood", provides = "news", requests = { TELL = {} }, indications = { HEAR = {} },
  messages = { NEWS = {} },
  on_request = { TELL = function(me) me:broadcast("NEWS") me:indicate("HEAR") end },
  on_message = { NEWS = function(me) me:indicate("HEAR") end },
}

property("together", "all nodes hear at the same time", function(run)
  local first, second = run.HEAR[1], run.HEAR[2]
  local reason = "node 0 hears at %.2f ms, node 1 at %.2f ms"
  return reason:format(first.at / ms, second.at / ms), second
end)

return scenario {
  nodes = 2, run = flood {}, duration = "1s", faults = { at("1ms", request(0, "TELL")) },
}
