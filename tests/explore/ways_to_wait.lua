-- It does not matter in which call a server waits for a connection. With `listens`, a further
-- client can reach it.
-- explore --set wait=select | 3 | servers can end up in a deadlock
-- explore --set wait=receive_from | 3 | servers can end up in a deadlock
-- explore --set wait=select --set listens=true | 0 | every_process_ends +holds
-- explore --set wait=select --set client_ends=true | 3 | only the end of a stream
local wait, listens = param("wait", "select"), param("listens", false)
local client_ends = param("client_ends", false)

return scenario {
  nodes = 1, run = channel.socket {},
  processes = {
    process(0, function(p)
      p:serve()
      local listener = p:socket("unix", "stream")
      p:bind(listener, "a")
      p:listen(listener, 1)
      local connection = p:accept(listener)
      while true do
        if wait == "select" then p:select({ connection, listens and listener or nil }) end
        if wait == "receive_from" then p:receive_from(connection) else p:read(connection) end
      end
    end),
    process(0, function(p)
      p:serve()
      local connection = p:socket("unix", "stream")
      while not p:connect(connection, "a") do p:sleep("1ms") end
      if not client_ends then p:read(connection) end
    end),
  },
}
