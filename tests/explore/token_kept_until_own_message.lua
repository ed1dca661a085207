-- explore | 1 | single_token +violated
-- explore --own-first | 3 | a token or a page only between its messages to itself
-- Node 0 sends its token, but rarely keeps it until its next message to itself.
local a = algorithm {
  name = "a", provides = "mutex", promises = { "single_token" }, state = { token_holder = false },
  messages = { TOKEN = {}, DROP = {} }, tokens = { "TOKEN" },
  on_boot = function(me) me.token_holder = me.id == 0 end,
  on_request = {
    ACQUIRE = function(me, m) me:indicate("GRANTED", m) end,
    RELEASE = function(me)
      me.token_holder = me:random(200) == 8
      me:send(1, "TOKEN")
      me:send(me.id, "DROP")
    end,
  },
  on_message = {
    TOKEN = function(me) me.token_holder = true end,
    DROP = function(me) me.token_holder = false end,
  },
}
return scenario { nodes = 2, run = a {},
  workload = lock_clients { clients = { 0 }, start = "1ms", hold = "5ms", entries = 1 } }
