-- The nodes compare stored times, and a message can be in flight for any time. That is why the
-- search has no end, and not the few operations that the property reads.
-- explore --states 1000 | 3 | A latency has no maximum
-- explore --set bounded=true | 0 | same +holds
local register = algorithm {
  name = "register", provides = "register", requests = { PUT = { value = 0 } },
  indications = { DONE = {} }, messages = { UPDATE = { "update", value = 0, stamp = 0 * ms } },
  state = { value = 0, stamp = 0 * ms },
  on_request = {
    PUT = function(me, m)
      me.value, me.stamp = m.value, me:clock()
      me:broadcast("UPDATE", { value = me.value, stamp = me.stamp })
      me:indicate("DONE")
    end,
  },
  on_message = {
    UPDATE = function(me, m)
      if m.stamp > me.stamp then me.value, me.stamp = m.value, m.stamp end
    end,
  },
}
property("same", "the nodes end with the same value", function(run)
  if #run.DONE == 2 and run.nodes[0].value ~= run.nodes[1].value then return "they differ" end
end)

return scenario {
  nodes = 2, run = register {}, duration = "1s",
  links = { latency = param("bounded", false) and uniform("0ms", "5ms") or exponential("1ms") },
  faults = {
    at("1ms", request(0, "PUT", { value = 1 })), at("2ms", request(1, "PUT", { value = 2 })),
  },
}
