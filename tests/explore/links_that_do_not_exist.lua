-- Only the links that can deliver a message decide about order, latencies and ticks.
-- explore | 0 | but links keep the order of their messages
-- explore --set kind=fifo | 0 | but links keep the order of their messages
-- explore --set kind=dead | 0 | but links keep the order of their messages
-- explore --set timer=true | 0 | latency 4.00 ms, but
-- explore --set to=2 | 0 | no link .* such as the M from node 1 to node 2
-- explore --set to=2 --set reliable=true | 1 | from node 1 to node 2, but the topology has no link
-- repeated | but the topology has no link
local kind, to, timer = param("kind", "fixed"), param("to", 0), param("timer", false)
local ordered = algorithm {
  name = "ordered", provides = "news",
  assumes = param("reliable", false) and { "fifo", "reliable" } or { "fifo" },
  requests = { GO = {} }, messages = { M = { n = 0 } }, state = { n = 0 },
  on_request = { GO = function(me) me:send(to, "M", { n = 1 }) me:send(to, "M", { n = 2 }) end },
  on_boot = function(me) if timer then me:arm("tick", "8ms") end end,
  on_timer = { tick = function() end },
  on_message = { M = function(me, m) me.n = me.n + 1 me:check(me.n == m.n, "in order") end },
}
local others = exponential("1ms")
local links = {
  fixed = { latency = others, link(0, any(), { latency = "4ms", both = true }) },
  fifo = { latency = others, link(0, any(), { fifo = true, both = true }) },
  dead = { latency = others, fifo = true, link(0, 2, { fifo = false, loss = "100%" }) },
}

return scenario {
  nodes = 3, topology = star(), run = ordered {}, duration = "1s", links = links[kind],
  faults = { at("1ms", request(1, "GO")) },
}
