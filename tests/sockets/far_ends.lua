-- What does a program learn about the other end of a socket if nodes crash or buffers are full?
--
-- Each case is a program with assertions; the parameter `which` selects it.

local cases = {}

local function stream(p) return p:socket("internet", "stream") end

local function listener(p, port, backlog)
  local l = stream(p)
  assert(p:bind(l, port))
  assert(p:listen(l, backlog or 8))
  return l
end

local function expect_error(wanted, ...)
  local result, why = ...
  assert(result == nil and why == wanted, "found " .. tostring(why or result) .. ", not " .. wanted)
end

-- A server closes its connection first, and binds its port again: TIME_WAIT, with and without
-- SO_REUSEADDR. The port of the client, which closes later, is free immediately.
cases.time_wait = {
  server = function(p)
    for _, reuses in ipairs { false, true } do
      local port = reuses and 81 or 80
      local l = stream(p)
      assert(p:reuse_address(l, reuses) and p:bind(l, port) and p:listen(l, 8))
      p:close(p:accept(l))
      p:close(l)
      p:sleep("100ms")
      local again = stream(p)
      expect_error("EADDRINUSE", p:bind(again, port))
      assert(p:reuse_address(again, true))
      if reuses then
        assert(p:bind(again, port))
      else
        expect_error("EADDRINUSE", p:bind(again, port))
        p:sleep("3.8s")
        expect_error("EADDRINUSE", p:bind(again, port))
        p:sleep("200ms")
        assert(p:bind(again, port))
      end
    end
  end,
  client = function(p)
    for port = 80, 81 do
      local s = stream(p)
      assert(p:bind(s, 5000))
      repeat
        p:sleep("10ms")
        local connected = p:connect(s, 1, port)
      until connected
      assert(p:read(s, 10) == "")
      p:close(s)
    end
  end,
}

-- The client reads so much that it opens its window again, after the server has closed.
cases.time_wait_after_a_download = {
  server = function(p)
    local l = listener(p, 80)
    local s = p:accept(l)
    p:write(s, ("x"):rep(5000))
    p:close(s)
    p:close(l)
    p:sleep("1s")
    expect_error("EADDRINUSE", p:bind(stream(p), 80))
  end,
  client = function(p)
    local s = stream(p)
    assert(p:connect(s, 1, 80))
    repeat until assert(p:read(s)) == ""
    p:close(s)
  end,
}

-- The connection has ended, but both descriptors are still open. The accepted socket no longer uses
-- its port. The socket of the client does, because the client has chosen its port.
cases.port_of_an_ended_connection = {
  server = function(p)
    local l = listener(p, 80)
    local s = p:accept(l)
    p:close(l)
    assert(p:read(s) == "")
    expect_error("EADDRINUSE", p:bind(stream(p), 80))
    assert(p:shutdown(s, "write"))
    p:sleep("100ms")
    assert(p:bind(stream(p), 80))
  end,
  client = function(p)
    local s = stream(p)
    p:sleep("10ms")
    assert(p:bind(s, 5000) and p:connect(s, 1, 80) and p:shutdown(s, "write"))
    p:sleep("5s") -- longer than TIME_WAIT
    expect_error("EADDRINUSE", p:bind(stream(p), 5000))
  end,
}

-- A port stays in use although the node closes more connections than it can remember: first those
-- of one other port, then those of ephemeral ports.
cases.time_wait_of_many = {
  server = function(p)
    local l = listener(p, 80)
    while true do
      local s = p:accept(l, { timeout = "100ms" })
      if not s then return end
      p:read(s)
      p:close(s)
    end
  end,
  client = function(p)
    for i = 0, 260 do
      local s = stream(p)
      if i <= 130 then assert(p:reuse_address(s, true) and p:bind(s, i == 0 and 5000 or 5001)) end
      assert(p:connect(s, 1, 80))
      p:close(s)
      p:sleep("3ms")
    end
    expect_error("EADDRINUSE", p:bind(stream(p), 5000))
    expect_error("EADDRINUSE", p:bind(stream(p), 5001))
  end,
}

-- The other node crashes and does not recover: the transport repeats the bytes, then gives up.
cases.time_out = {
  server = function(p) p:accept(listener(p, 80)); p:sleep("1h") end,
  client = function(p)
    local s = stream(p)
    assert(p:connect(s, 1, 80))
    p:sleep("100ms")
    assert(p:send(s, "anybody?") == 8)
    expect_error("ETIMEDOUT", p:receive(s, 10, { timeout = "9.5s" }))
    assert(p:now() < 9500 * ms)
  end,
  faults = { at("50ms", crash(1)) },
}

-- The other node recovers and does not know the connection: the waiting reader receives a reset.
cases.returned = {
  server = function(p) p:accept(listener(p, 80)); p:sleep("1h") end,
  client = function(p)
    local s = stream(p)
    assert(p:connect(s, 1, 80))
    p:sleep("100ms")
    assert(p:send(s, "still there?") == 12)
    expect_error("ECONNRESET", p:receive(s, 10, { timeout = "5s" }))
    s = stream(p)
    expect_error("ECONNREFUSED", p:connect(s, 1, 80)) -- the crash has also ended its process
  end,
  faults = { at("50ms", crash(1, { lasts = "200ms" })) },
}

-- A connection that sends nothing stays half-open, also if the restarted node connects again.
local function half_open(ends_it)
  return {
    server = function(p)
      if p:now() < 100 * ms then p:accept(listener(p, 80)); p:sleep("1h") end
      expect_error("ECONNREFUSED", p:connect(stream(p), 0, 81))
    end,
    client = function(p)
      local s = stream(p)
      assert(p:connect(s, 1, 80))
      expect_error("ETIMEDOUT", p:receive(s, 10, { timeout = "5s" }))
      assert(ends_it(p, s))
      expect_error("ECONNRESET", p:receive(s, 10, { timeout = "1s" }))
    end,
    faults = { at("50ms", crash(1, { lasts = "200ms" })) },
    on_recover = true,
  }
end
cases.half_open_until_a_write = half_open(function(p, s) return p:send(s, "x") end)
cases.half_open_until_a_shutdown = half_open(function(p, s) return p:shutdown(s, "write") end)

-- The server starts again, and connects from the port of the old connection to that of the client.
cases.half_open_until_the_same_ports_connect = {
  server = function(p)
    if p:now() < 100 * ms then p:accept(listener(p, 80)); p:sleep("1h") end
    local s = stream(p)
    assert(p:bind(s, 80))
    p:connect(s, 0, 5000)
  end,
  client = function(p)
    local s = stream(p)
    assert(p:bind(s, 5000) and p:connect(s, 1, 80))
    expect_error("ECONNRESET", p:receive(s, 10, { timeout = "5s" }))
  end,
  faults = { at("50ms", crash(1, { lasts = "200ms" })) },
  on_recover = true,
}

-- Only the first of many writes on a half-open connection needs an answer.
cases.half_open_with_many_writes = {
  server = cases.half_open_until_a_write.server,
  client = function(p)
    local s = stream(p)
    assert(p:connect(s, 1, 80))
    p:sleep("1s")
    for _ = 1, 100 do assert(p:send(s, "x")) end -- more than the window of the transport
    expect_error("ECONNRESET", p:receive(s, 10, { timeout = "1s" }))
  end,
  faults = { at("50ms", crash(1, { lasts = "200ms" })) },
  on_recover = true,
}

-- The answer to a write on a half-open connection is lost in a second crash.
cases.half_open_twice = {
  server = cases.half_open_until_a_write.server,
  client = function(p)
    local s = stream(p)
    assert(p:connect(s, 1, 80))
    p:sleep(1000 * ms - p:now())
    assert(p:send(s, "x"))
    expect_error("ECONNRESET", p:receive(s, 10, { timeout = "5s" }))
  end,
  faults = {
    at("50ms", crash(1, { lasts = "200ms" })), at("1002ms", crash(1, { lasts = "10ms" })),
    drop("SEGMENT", nth(1), { from = 1, since = "1s" }),
  },
  on_recover = true,
}

-- TCP would keep the idle connection, and close it later. So it must not stay half-open.
cases.reset_after_giving_up = {
  server = function(p)
    p:accept(listener(p, 80))
    p:sleep("100ms")
    expect_error("ETIMEDOUT", p:connect(stream(p), 0, 81))
    p:sleep(30000 * ms - p:now())
    expect_error("ECONNREFUSED", p:connect(stream(p), 0, 81))
  end,
  client = function(p)
    local s = stream(p)
    assert(p:connect(s, 1, 80))
    expect_error("ECONNRESET", p:receive(s, 10, { timeout = "35s" }))
  end,
  faults = { at("50ms", partition({ 0 }, { lasts = "29s" })) },
  duration = "40s",
}

-- A frame from before the crash arrives late, and has the number that the client expects next.
cases.late_frame = {
  server = function(p)
    local has_crashed = p:now() > 100 * ms
    local s = p:accept(listener(p, 80))
    p:sleep(has_crashed and "1s" or "10ms")
    p:send(s, has_crashed and "new" or "old")
    p:sleep("1s")
  end,
  client = function(p)
    local old, new = stream(p), stream(p)
    assert(p:connect(old, 1, 80))
    p:sleep("500ms")
    assert(p:connect(new, 1, 80))
    assert(p:receive(new, 10, { timeout = "5s" }) == "new")
  end,
  faults = {
    delay("SEGMENT", nth(2), "1s", { from = 1 }),
    at("30ms", crash(1, { lasts = "200ms" })),
  },
  on_recover = true,
}

-- The client has not noticed the crash. Its new connection works, and only the old one is reset.
cases.connects_again = {
  server = function(p)
    local l = listener(p, 80)
    p:send(p:accept(l), "hello")
    p:sleep("1s")
  end,
  client = function(p)
    local old, new = stream(p), stream(p)
    assert(p:connect(old, 1, 80) and p:receive(old, 10) == "hello")
    p:sleep("500ms")
    assert(p:connect(new, 1, 80))
    assert(p:receive(new, 10) == "hello")
    expect_error("ECONNRESET", p:send(old, "x"))
  end,
  faults = { at("50ms", crash(1, { lasts = "200ms" })) },
  on_recover = true,
}

-- There is no listener: a node that is up refuses the connection, one that is down does not answer.
cases.refused = {
  server = function(p)
    assert(p:bind(stream(p), 81)) -- bound, but does not listen
    p:sleep("1h")
  end,
  client = function(p)
    expect_error("ECONNREFUSED", p:connect(stream(p), 1, 80))
    expect_error("ECONNREFUSED", p:connect(stream(p), 1, 81))
    p:sleep("100ms")
    expect_error("ETIMEDOUT", p:connect(stream(p), 1, 80))
    local d = p:socket("internet", "datagram")
    assert(p:connect(d, 0, 9))
    assert(p:send(d, "hello") == 5)
    expect_error("ECONNREFUSED", p:receive(d, 10))
  end,
  faults = { at("50ms", crash(1)) },
}

-- As in Linux, a connection that fails leaves only a port that the process has named.
cases.bind_after_refusal = {
  server = function() end,
  client = function(p)
    local unbound, any, named = stream(p), stream(p), stream(p)
    assert(p:bind(any) and p:bind(named, 5000))
    for _, s in ipairs { unbound, any, named } do
      expect_error("ECONNREFUSED", p:connect(s, 0, 81))
    end
    assert(p:bind(unbound, 5001) and p:bind(any, 5002))
    expect_error("EINVAL", p:bind(named, 5003))
  end,
}

-- The window is full, and the other node restarts. The writer notices it by a probe, although none
-- of its calls waits for as long as `probe_every`.
local function writes_until_reset(nonblock)
  return {
    server = function(p) p:accept(listener(p, 80)); p:sleep("1h") end,
    client = function(p)
      local s = stream(p)
      assert(p:connect(s, 1, 80))
      p:nonblock(s, nonblock)
      local why
      repeat
        p:sleep("10ms")
        why = select(2, p:write(s, ("x"):rep(1000), { timeout = "500ms" }))
      until why == "ECONNRESET"
    end,
    faults = { at("1s", crash(1, { lasts = "200ms" })) },
  }
end
cases.probes_between_timeouts = writes_until_reset(false)
cases.probes_without_waiting = writes_until_reset(true)

-- So does a select, which waits although the window is not full.
cases.probes_for_a_select = {
  server = function(p) p:accept(listener(p, 80)); p:sleep("1h") end,
  client = function(p)
    local s = stream(p)
    assert(p:connect(s, 1, 80) and p:write(s, ("x"):rep(6000)))
    p:select({}, { s })
    expect_error("ECONNRESET", p:error(s))
  end,
  faults = { at("1s", crash(1, { lasts = "200ms" })) },
}

-- Each select finds room in the end, although the reader does not report all that it has read.
cases.select_for_room = {
  server = function(p)
    local s = p:accept(listener(p, 80))
    while p:read(s, 300) ~= "" do p:sleep("1ms") end
  end,
  client = function(p)
    local s = stream(p)
    assert(p:connect(s, 1, 80) and p:nonblock(s, true))
    for _ = 1, 50 do
      p:select({}, { s })
      assert(p:write(s, ("x"):rep(1300)) == 1300)
    end
  end,
}

-- The backlog stays full. Each connection fails after `connect_timeout`, however its process waits,
-- and not earlier if the socket of another one already sends probes.
cases.connect_timeout = {
  server = function(p) listener(p, 80, 0); p:sleep("150s") end,
  client = function(p)
    assert(p:connect(stream(p), 1, 80))
    local began = {}
    for i = 1, 2 do
      local s = p:socket("internet", "stream", { nonblock = true })
      expect_error("EINPROGRESS", p:connect(s, 1, 80))
      began[i] = { s, p:now() }
      p:sleep("1.9s")
    end
    for _, attempt in ipairs(began) do
      while #select(2, p:select({}, { attempt[1] }, { timeout = "1s" })) == 0 do end
      expect_error("ETIMEDOUT", p:error(attempt[1]))
      local waited = p:now() - attempt[2]
      assert(waited >= 127000 * ms and waited <= 129000 * ms)
    end
  end,
  duration = "200s",
}

-- A backlog of 1 completes two connections; the third waits until one of them is accepted.
cases.backlog = {
  server = function(p)
    local l = listener(p, 80, 1)
    p:sleep("1s")
    local s = assert(p:accept(l))
    p:sleep("2s")
    p:close(s)
  end,
  client = function(p)
    assert(p:connect(stream(p), 1, 80))
    assert(p:connect(stream(p), 1, 80))
    local third = p:socket("internet", "stream", { nonblock = true })
    expect_error("EINPROGRESS", p:connect(third, 1, 80))
    p:sleep("900ms")
    expect_error("EALREADY", p:connect(third, 1, 80))
    p:sleep("100ms")
    assert(p:connect(third, 1, 80))
  end,
}

-- If a process does not read, the writer stops when the buffer is full, and continues later.
cases.window = {
  server = function(p)
    local s = assert(p:accept(listener(p, 80)))
    p:sleep("1s")
    assert(p:available(s) == 8192)
    local size = 0
    while size < 20000 do size = size + #p:receive(s, 1000) end
    p:note("has all")
  end,
  client = function(p)
    local s = stream(p)
    assert(p:connect(s, 1, 80))
    p:nonblock(s, true)
    local taken = 0
    while taken < 8192 do
      taken = taken + (p:send(s, ("x"):rep(8192 - taken)) or 0)
      p:sleep("1ms")
    end
    expect_error("EAGAIN", p:send(s, "x"))
    p:nonblock(s, false)
    while taken < 20000 do taken = taken + p:send(s, ("x"):rep(20000 - taken)) end
    assert(p:now() > 1000 * ms)
  end,
}

-- With SO_REUSEADDR, datagram sockets share a port. As in Linux, a socket that is connected to the
-- sender receives the datagram, or else the one that was bound last.
cases.shared_port = {
  server = function() end,
  client = function(p)
    local u = {}
    for i = 1, 4 do u[i] = p:socket("internet", "datagram", { nonblock = true }) end
    for _, i in ipairs { 1, 3, 2 } do assert(p:reuse_address(u[i], true) and p:bind(u[i], 53)) end
    expect_error("EADDRINUSE", p:bind(u[4], 53))
    assert(p:bind(u[4], 54) and p:send_to(u[4], 0, 53, "a") and p:receive(u[2], 9) == "a")
    assert(p:connect(u[1], 0, 54) and p:send_to(u[4], 0, 53, "b") and p:receive(u[1], 9) == "b")
    expect_error("EAGAIN", p:receive(u[3], 9))
  end,
}

-- Two streams can share a port, but then they cannot connect to the same port of the same node.
cases.same_ports = {
  server = function(p) listener(p, 80); listener(p, 81); p:sleep("1s") end,
  client = function(p)
    local a, b = stream(p), stream(p)
    for _, s in ipairs { a, b } do assert(p:reuse_address(s, true) and p:bind(s, 5000)) end
    assert(p:connect(a, 1, 80))
    expect_error("EADDRNOTAVAIL", p:connect(b, 1, 80))
    assert(p:connect(b, 1, 81))
  end,
}

-- Raw packets have a protocol and no port: every socket of the protocol receives a copy.
cases.raw = {
  server = function(p)
    local a = p:socket("internet", "raw", { protocol = 7 })
    local b = p:socket("internet", "raw", { protocol = 7 })
    local c = p:socket("internet", "raw", { protocol = 8 })
    p:nonblock(c, true)
    assert(p:receive(a, 10) == "packet")
    local text, node, port, cut = p:receive_from(b, 3)
    assert(text == "pac" and node == 0 and port == 0 and cut)
    expect_error("EAGAIN", p:receive(c, 10))
  end,
  client = function(p)
    local s = p:socket("internet", "raw", { protocol = 7 })
    assert(p:send_to(s, 1, 0, "packet") == 6)
  end,
}

-- Each end of a connection learns the address of the other one.
cases.peer_address = {
  server = function(p)
    local l = listener(p, 80)
    expect_error("ENOTCONN", p:peer_address(l))
    local s = p:accept(l)
    assert(table.concat({ p:peer_address(s) }, ":") == "0:5000")
    for _, expected in ipairs { "a", "" } do
      local text, node, port, cut = p:receive_from(s)
      assert(text == expected and node == 0 and port == 5000 and cut == false)
    end
  end,
  client = function(p)
    local s = stream(p)
    assert(p:bind(s, 5000) and p:connect(s, 1, 80))
    assert(table.concat({ p:peer_address(s) }, ":") == "1:80")
    assert(p:write(s, "a") and p:close(s))

    local l, c = p:socket("unix", "stream"), p:socket("unix", "stream")
    assert(p:bind(l, "server") and p:listen(l) and p:connect(c, "server"))
    s = p:accept(l)
    assert(p:peer_address(c) == "server" and p:peer_address(s) == "")
    assert(p:bind(c, "client") and p:peer_address(s) == "client" and p:write(s, "b"))
    local text, name, cut = p:receive_from(c)
    assert(text == "b" and name == "server" and cut == false)
    p:sleep("1s")
  end,
}

-- The results are those of Linux.
cases.after_shutdown = {
  server = function() end,
  client = function(p)
    local l, s = listener(p, 80), stream(p)
    assert(p:connect(s, 0, 80))
    local accepted = p:accept(l)
    assert(p:shutdown(l, "both"))
    expect_error("EADDRINUSE", p:listen(l, 8)) -- the connection still has the port
    assert(p:shutdown(accepted, "both") and p:write(s, "x")) -- the reset frees the port of s
    expect_error("EADDRINUSE", p:bind(s, 80))
    assert(p:bind(s, 81))
    local unused = stream(p)
    expect_error("ENOTCONN", p:shutdown(unused, "both"))
    assert(p:listen(unused, 8))
    expect_error("ENOTCONN", p:read(unused))
    assert(p:shutdown(unused, "both") and p:bind(unused, 82))
  end,
}

-- A connection is reset before its client has asked for the result of `connect`. A new connection
-- of the socket has no bytes of the old one. After `shutdown`, there is no new one.
cases.reset_before_the_result_of_connect = {
  server = function(p)
    local l = listener(p, 80)
    for _, text in ipairs { "old", "new" } do
      local s = p:accept(l)
      p:write(s, text)
      p:select({ s })
      p:close(s) -- with an unread byte
    end
  end,
  client = function(p)
    local s = p:socket("internet", "stream", { nonblock = true })
    local function connect_until_reset()
      expect_error("EINPROGRESS", p:connect(s, 1, 80))
      p:sleep("100ms")
      assert(p:write(s, "x"))
      p:sleep("100ms")
    end
    connect_until_reset()
    expect_error("ECONNRESET", p:connect(s, 1, 80))
    connect_until_reset()
    assert(p:read(s) == "new")
    expect_error("ENOTCONN", p:shutdown(s, "write"))
    expect_error("EINVAL", p:connect(s, 1, 80))
  end,
}

-- After a shutdown, p:receive_from returns as many values as for a datagram of the same domain.
cases.end_of_datagrams = {
  server = function() end,
  client = function(p)
    for _, unix in ipairs { true, false } do
      local s = p:socket(unix and "unix" or "internet", "datagram")
      assert(p:bind(s, unix and "s" or 9))
      p:shutdown(s, "both")
      local got = table.pack(p:receive_from(s))
      assert(got.n == (unix and 3 or 4) and got[1] == "" and got[got.n] == false)
      assert(got[2] == (unix and "" or nil))
    end
  end,
}

-- The backlog is full, so connect waits. Another process ends it, and the socket can connect again.
cases.shutdown_ends_connect = {
  server = function(p)
    listener(p, 80, 0)
    listener(p, 81)
    p:sleep("5s")
  end,
  client = function(p)
    assert(p:connect(stream(p), 1, 80))
    local s = stream(p)
    p:fork(function(child) expect_error("ECONNRESET", child:connect(s, 1, 80)) end)
    p:sleep("100ms")
    assert(p:shutdown(s, "both"))
    p:wait()
    assert(p:connect(s, 1, 81))
  end,
}

-- The listener closes while a connection waits for room. That is a refusal, not an end of stream.
cases.refused_while_waiting = {
  server = function(p)
    local l = listener(p, 80, 0)
    p:sleep("1s")
    p:close(l)
    p:sleep("1s")
  end,
  client = function(p)
    assert(p:connect(stream(p), 1, 80))
    local s = p:socket("internet", "stream", { nonblock = true })
    expect_error("EINPROGRESS", p:connect(s, 1, 80))
    p:sleep("1500ms")
    expect_error("ECONNREFUSED", p:read(s))
  end,
}

cases.larger_backlog = {
  server = function(p)
    local l = listener(p, 80, 0)
    p:sleep("1s")
    assert(p:listen(l, 5))
    p:sleep("1s")
  end,
  client = function(p)
    for _ = 1, 3 do assert(p:connect(stream(p), 1, 80)) end
  end,
}

cases.long_write_keeps_waiting = {
  server = function() end,
  client = function(p)
    local a, b = p:socketpair("stream")
    p:fork(function(child) assert(child:write(a, ("x"):rep(50000)) == 50000) end)
    p:sleep("10ms")
    p:nonblock(a, true)
    p:close(a)
    while p:read(b, 3000) ~= "" do p:sleep("1ms") end
  end,
}

cases.unlink_wakes_no_connect = {
  server = function() end,
  client = function(p)
    local l = p:socket("unix", "stream")
    assert(p:bind(l, "name") and p:listen(l, 0) and p:connect(p:socket("unix", "stream"), "name"))
    local child = p:fork(function(child)
      child:connect(child:socket("unix", "stream"), "name")
      error("the call has ended")
    end)
    p:sleep("10ms")
    p:unlink("name")
    p:sleep("10ms")
    p:kill(child)
  end,
}

cases.empty_read_leaves_a_datagram = {
  server = function() end,
  client = function(p)
    local a, b = p:socketpair("datagram")
    p:write(b, "x")
    assert(p:read(a, 0) == "" and p:read(a) == "x")
  end,
}

local which = param("which", "time_out", "a case")
local case = cases[which]
return scenario {
  nodes = 2,
  run = channel.socket { time_wait = "4s", transport = transport.sliding_window { tries = 6 } },
  processes = {
    process(1, { name = "server", on_recover = case.on_recover }, case.server),
    process(0, { name = "client" }, function(p)
      p:signal("SIGPIPE", "ignore")
      p:sleep("10ms")
      case.client(p)
      p:note("done: " .. which)
    end),
  },
  faults = case.faults or {},
  duration = case.duration or "10s",
}
