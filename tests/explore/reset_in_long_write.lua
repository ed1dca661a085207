-- A reset cuts a long write short. As in Linux, the next call gets the error, whichever part of the
-- write it hits. The steps show these parts as one call.
-- explore | 0 | assertions +none fails
-- explore --set fails=true | 1 | client continues p:write\(socket [0-9]\) \(line
local fails = param("fails", false)
return scenario {
  nodes = 1, run = channel.socket { time_wait = 0 }, expect = { every_process_ends = "any" },
  processes = {
    process(0, { name = "server" }, function(p)
      local listener = p:socket("internet", "stream")
      p:bind(listener, 80)
      p:listen(listener, 1)
      local s = p:accept(listener)
      p:read(s, 8192)
      p:select({ s })
      p:close(s) -- with unread bytes
    end),
    process(0, { name = "client" }, function(p)
      local s = p:socket("internet", "stream")
      if not p:connect(s, 0, 80) then return end
      local written = p:write(s, ("x"):rep(100000))
      assert(not fails or written ~= 16384)
      assert(select(2, p:read(s)) == "ECONNRESET")
    end),
  },
}
