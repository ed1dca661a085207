-- The node accepts a message only if it was sent early. At the late clock of a search, none is.
-- explore | 2 | compares its clock with 5.00 ms after the start
local early = algorithm {
  name = "early", messages = { HELLO = { "hello", sent = 0 * ms } },
  on_boot = function(me) if me.id == 0 then me:send(1, "HELLO", { sent = me:clock() }) end end,
  accepts = { HELLO = function(me, m) return m.sent < 5 * ms end },
  on_message = { HELLO = function() end },
}

return scenario { nodes = 2, run = early {}, duration = "1s" }
