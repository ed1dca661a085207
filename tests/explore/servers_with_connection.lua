-- A server reads from a connection. Its peer waits for a client, or reads from the same connection.
-- explore | 0 | every_process_ends +holds
-- explore --set both_read=true | 3 | servers can end up in a deadlock
local both_read = param("both_read", false)

return scenario {
  nodes = 1, run = channel.socket {},
  processes = {
    process(0, function(p)
      p:serve()
      local listener = p:socket("unix", "stream")
      p:bind(listener, "a")
      p:listen(listener, 1)
      local connection = p:accept(listener)
      if both_read then p:read(connection) else p:accept(listener) end
    end),
    process(0, function(p)
      p:serve()
      local connection = p:socket("unix", "stream")
      if p:connect(connection, "a") then p:read(connection) end
    end),
  },
}
