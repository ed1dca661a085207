-- A search remembers an operation only after a property has read it. Does that first read count?
-- explore | 0 | same +holds in all runs
-- explore --set extra=1 | 1 | same +violated
-- explore --set explains=true | 0 | same +holds in all runs
local extra, explains = param("extra", 0), param("explains", false)

local relay = algorithm {
  name = "relay", provides = "relay",
  requests = { PUT = { value = 0 } }, indications = { DONE = { value = 0 } },
  messages = { PASS = { value = 0 } },
  on_request = { PUT = function(me, m) me:send(1, "PASS", { value = m.value + extra }) end },
  on_message = { PASS = function(me, m) me:indicate("DONE", m) end },
}

property("same", "DONE has the value of PUT", function(run)
  for _, e in ipairs(run.DONE) do
    if explains and #run.PUT == 0 and e.at > 0 * ms then return "it comes without a PUT", e end
    if e.value ~= run.PUT[1].value then return "it has another one", e end
  end
end, { at = "DONE" })

return scenario {
  nodes = 2, run = relay {}, duration = "1s",
  faults = { at("1ms", request(0, "PUT", { value = 1 })) },
}
