-- The steps of a long violation are listed in linear time; otherwise this takes many minutes.
-- explore | 3 | ^ *60000  node 0 receives PING k=60000 from node 1
local ping = algorithm {
  name = "ping",
  messages = { PING = { k = 0 } },
  on_boot = function(me)
    if me.id == 0 then me:send(1, "PING", { k = 1 }) end
  end,
  on_message = {
    PING = function(me, m)
      assert(m.k < 60000, "too far")
      me:send(m.from, "PING", { k = m.k + 1 })
    end,
  },
}

return scenario { nodes = 2, run = ping {}, duration = "1000s" }
