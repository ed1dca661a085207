-- explore | 1 | single_token +violated
-- explore --set boot=1 | 1 | The nodes start; no further step is needed
-- Node 1 rarely makes a second token, and drops it at its next message to itself.
local at_boot = param("boot", 0) == 1

local function make_token(me)
  me.token_holder = me:random(200) == 8
  me:send(me.id, "DROP")
end

local forger = algorithm {
  name = "forger", provides = "mutex", promises = { "single_token" },
  state = { token_holder = false },
  messages = { TOKEN = "the token", MAKE = "make a token", DROP = "drop it" }, tokens = { "TOKEN" },
  on_boot = function(me)
    if me.id == 0 then me.token_holder = true elseif at_boot then make_token(me) end
  end,
  on_request = {
    ACQUIRE = function(me, m) me:indicate("GRANTED", m) end,
    RELEASE = function(me) if not at_boot then me:send(me.id, "MAKE") end end,
  },
  on_message = {
    TOKEN = function() end,
    MAKE = make_token,
    DROP = function(me) me.token_holder = false end,
  },
}

return scenario {
  nodes = 2, run = forger {},
  workload = lock_clients { clients = { 1 }, start = "1ms", hold = "5ms", entries = 1 },
}
