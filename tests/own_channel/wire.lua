-- Can sockets use a transport that is not the one of dasim?
return scenario {
  nodes = 2,
  run = channel.socket { transport = transport.wire { mistake = param("mistake", 0) } },
  processes = {
    process(0, function(p)
      local s = p:socket("internet", "stream")
      p:bind(s, 80)
      p:listen(s, 1)
      p:note(p:read(p:accept(s), 100))
    end),
    process(1, function(p)
      local s = p:socket("internet", "stream")
      p:connect(s, 0, 80)
      p:write(s, "hello")
    end),
  },
}
