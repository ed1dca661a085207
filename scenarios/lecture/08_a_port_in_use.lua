-- Can two servers on a node use the same port, and what do their clients see?
--
-- No, not if both use streams. When the second server binds port 80, it gets the error
-- EADDRINUSE. The first server has bound the port, but does not listen yet, so a client gets
-- ECONNREFUSED. A client of port 81, which no process uses, gets the same error. After the first
-- server has closed its socket, the second server gets the port.
--
-- The client closes the connection first. Otherwise the port would stay in use for another minute
-- (TIME_WAIT), unless both servers called p:reuse_address(s, true) before p:bind.

local function connect(p, port, situation)
  local s = p:socket("internet", "stream")
  local connected, error_name = p:connect(s, 1, port)
  p:note(situation .. ": " .. (connected and "connected" or error_name))
  p:close(s)
end

return scenario {
  nodes = 2,
  run = channel.socket { transport = transport.sliding_window {} },
  processes = {
    process(1, { name = "first" }, function(p)
      local s = p:socket("internet", "stream")
      p:bind(s, 80)
      p:sleep("20ms")
      p:listen(s)
      local connection = p:accept(s)
      p:read(connection) -- until the client closes it
      p:close(connection)
      p:sleep("40ms")
      p:close(s)
    end),
    process(1, { name = "second" }, function(p)
      p:sleep("10ms")
      local s = p:socket("internet", "stream")
      local bound, error_name = p:bind(s, 80)
      while not bound do
        p:note(error_name .. ", tries again")
        p:sleep("30ms")
        bound, error_name = p:bind(s, 80)
      end
      p:note("has the port")
    end),
    process(0, { name = "client" }, function(p)
      p:sleep("10ms")
      connect(p, 80, "nobody listens yet")
      connect(p, 81, "nobody has this port")
      p:sleep("20ms")
      connect(p, 80, "the first server listens")
    end),
  },
  preempt   = false,
}
