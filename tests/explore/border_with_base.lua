-- A violation comes from a search with fewer latencies, but the head of --for is about all of them
-- (see tests/cli/run).
-- explore | 1 | all links have their shortest `base`
local limit = param("limit", "4ms")
local ping = algorithm {
  name = "ping",
  messages = { PING = "asks for an answer", PONG = "the answer" },
  state = { has_answer = false },
  on_boot = function(me)
    if me.id == 0 then me:send(1, "PING") me:arm("limit", limit) end
  end,
  on_message = {
    PING = function(me) me:send(0, "PONG") end,
    PONG = function(me) me.has_answer = true end,
  },
  on_timer = { limit = function(me) me:check(me.has_answer, "the answer is late") end },
}
return scenario {
  nodes = 2, run = ping {}, duration = "1s",
  links = { latency = uniform("1ms", "3ms"), link(1, 0, { base = uniform("0ms", "2ms") }) },
}
