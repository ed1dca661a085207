-- A search cannot handle very long times, and says so.
-- explore | 2 | its times are longer than three days
-- explore --set latency=24h | 0 | complete
local a = algorithm {
  name = "a", messages = { A = "a" }, state = { got = false },
  on_boot = function(me) if me.id == 0 then me:send(1, "A") else me:arm("t", "240h") end end,
  on_message = { A = function(me) me.got = true end },
  on_timer = { t = function(me) me:check(me.got, "late") end },
}
return scenario { nodes = 2, run = a {}, duration = "300h",
  links = { latency = param("latency", "120h") } }
