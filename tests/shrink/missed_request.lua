-- Node 0 forgets its proposal in a crash. The second proposal does not happen: its node is down.
local repaired = param("repaired", false)
local A = algorithm { name = "tell", provides = "consensus",
  requests = { PROPOSE = { value = 0 } }, indications = { DECIDE = { value = 0 } },
  messages = { D = { value = 0 } }, stable = { mine = 0, done = false },
  on_boot = function(me) if repaired and me.mine > 0 then me:arm("go", "10ms") end end,
  on_request = { PROPOSE = function(me, m) me.mine = m.value me:arm("go", "10ms") end },
  on_timer = { go = function(me) me:send(all(), "D", { value = me.mine }) end },
  on_message = { D = function(me, m)
    if not me.done then me.done = true me:indicate("DECIDE", m) end
  end } }
property("all_decide", "all nodes decide", function(run)
  for i, node in pairs(run.nodes) do
    if not node.done then return "node " .. i .. " has not decided" end
  end
end)
return scenario { nodes = 3, run = A {}, duration = "1s",
  faults = {
    at("1ms", request(0, "PROPOSE", { value = 1 })),
    at("5ms", crash(0, { lasts = "500ms" })),
    at("200ms", crash(2, { lasts = "200ms" })),
    at("300ms", request(2, "PROPOSE", { value = 2 })),
  } }
