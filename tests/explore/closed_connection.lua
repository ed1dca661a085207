-- A socket stores how long the port of a closed connection stays in use. This time does not matter.
-- explore | 0 | every_process_ends +holds in all runs
return scenario {
  nodes = 1,
  run = channel.socket {
    sockets = 3, buffer = "2KiB", transport = transport.sliding_window { pool = 8 },
  },
  processes = {
    process(0, function(p)
      local listener, client = p:socket("internet", "stream"), p:socket("internet", "stream")
      assert(p:bind(listener, 80) and p:listen(listener, 1) and p:connect(client, 0, 80))
      p:close(p:accept(listener))
      p:close(client)
    end),
  },
}
