-- Node 1 sends a token that it never had. No run has a verdict, so the search has none either.
-- explore | 3 | single_token is inconclusive: .* sent a token that it did not have
local inventor = algorithm {
  name = "inventor", provides = "mutex", promises = { "single_token" }, tokens = { "TOKEN" },
  messages = { TOKEN = {}, ASK = {} }, state = { token_holder = false },
  on_boot = function(me) if me.id == 0 then me.token_holder = true me:send(1, "ASK") end end,
  on_request = { ACQUIRE = function(me) me:indicate("GRANTED") end, RELEASE = function() end },
  on_message = {
    TOKEN = function(me) me.token_holder = true end,
    ASK = function(me) me:send(0, "TOKEN") end,
  },
}

return scenario {
  nodes = 2, run = inventor {}, duration = "1s",
  workload = lock_clients { clients = { 0 }, entries = 1, hold = "5ms" },
}
