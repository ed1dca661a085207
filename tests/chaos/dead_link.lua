-- Random faults make no link better, also with shuffle_ties: node 1 never receives a message.
local sender = algorithm {
  name = "sender", messages = { PING = {} },
  on_boot = function(me)
    if me.id == 0 then me:arm("send", "0ms") end
  end,
  on_timer = { send = function(me) me:send(1, "PING") me:arm("send", "500ms") end },
  on_message = { PING = function(me) me:check(false, "the link works") end },
}

return scenario {
  nodes = 2, run = sender {}, duration = "4s", shuffle_ties = true,
  links = { link(0, 1, { loss = "100%" }) },
}
