-- explore | 3 | a node sends itself a token that can be a second one
-- explore --set keeps_at=999 | 0 | single_token +holds in all runs
-- Node 0 sends the token to itself, but rarely keeps it, too.
local keeps_at = param("keeps_at", 8)

local sender = algorithm {
  name = "sender", provides = "mutex", promises = { "single_token" },
  state = { token_holder = false }, messages = { TOKEN = {} }, tokens = { "TOKEN" },
  on_boot = function(me) me.token_holder = me.id == 0 end,
  on_request = {
    ACQUIRE = function(me, m) me:indicate("GRANTED", m) end,
    RELEASE = function(me)
      me.token_holder = me:random(200) == keeps_at
      me:send(me.id, "TOKEN")
    end,
  },
  on_message = { TOKEN = function(me) me.token_holder = true end },
}

return scenario {
  nodes = 2, run = sender {},
  workload = lock_clients { clients = { 0 }, start = "1ms", hold = "5ms", entries = 1 },
}
