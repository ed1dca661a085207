-- A server waits for a pipe without a name, which no other process has.
-- explore | 3 | servers can end up in a deadlock
-- explore --set selects=true | 3 | servers can end up in a deadlock
local selects = param("selects", false)

return scenario {
  nodes = 1, run = channel.pipe {},
  processes = {
    process(0, function(p)
      p:serve()
      local r = p:pipe()
      if selects then p:select({ r }) else p:read(r) end
    end),
  },
}
