-- How does one end of a connection learn that the other end has closed it?
--
-- It depends on how the client closes the connection. There are three cases:
--
-- "half": the client closes only its direction for sending. The server reads the remaining bytes
-- and then the end of the stream. It can still send, and the client can still read.
--
-- "whole": the client has read everything and closes the socket. The server reads the end of the
-- stream. Its first write succeeds, but the answer is a reset, so the next write fails with EPIPE.
--
-- "unread": the client closes the socket before it has read all data. The server gets a reset, and
-- its next read fails with ECONNRESET.

-- The text that the process receives, or the name of the error.
local function receive(p, s)
  local text, error_name = p:receive(s)
  return text and "'" .. text .. "'" or error_name
end

local function server(p)
  p:signal("SIGPIPE", "ignore")
  local listener = p:socket("internet", "stream")
  p:bind(listener, 80)
  p:listen(listener)

  local s = p:accept(listener)
  p:note("half: reads " .. receive(p, s) .. ", then " .. receive(p, s))
  p:send(s, "but I have")
  p:close(s)

  s = p:accept(listener)
  p:note("whole: reads " .. receive(p, s) .. ", then " .. receive(p, s))
  p:note("whole: the first write takes " .. (p:send(s, "are you there?") or 0))
  p:sleep("10ms")
  local _, error_name = p:send(s, "and now?")
  p:note("whole: the next one says " .. (error_name or "nothing"))
  p:close(s)

  s = p:accept(listener)
  p:send(s, "something that nobody reads")
  p:sleep("10ms")
  p:note("unread: reads " .. receive(p, s))
end

local function connect(p)
  local s = p:socket("internet", "stream")
  p:connect(s, 1, 80)
  return s
end

local function client(p)
  p:sleep("1ms")
  local s = connect(p)
  p:send(s, "nothing more from me")
  p:shutdown(s, "write")
  p:note("half: reads " .. receive(p, s))
  p:close(s)

  s = connect(p)
  p:send(s, "good-bye")
  p:close(s)
  p:sleep("30ms")

  s = connect(p)
  p:sleep("5ms")
  p:close(s)
end

return scenario {
  nodes = 2,
  run = channel.socket { transport = transport.sliding_window {} },
  processes = {
    process(1, { name = "server" }, server),
    process(0, { name = "client" }, client),
  },
  preempt   = false,
}
