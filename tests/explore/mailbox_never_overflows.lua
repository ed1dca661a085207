-- The end of "b" can remove a text from the full mailbox, but no other text needs this room.
-- explore | 0 | race_free +holds in all runs
return scenario {
  nodes = 1,
  run = { channel.shared_memory {}, channel.mailbox { mails = 1 } },
  processes = {
    process(0, { name = "a" }, function(p)
      local data = p:attach("data", "rw")
      p:write(data, 0, 1)
      p:send("b", "your turn")
      p:receive()
      p:write(data, 0, 3)
      p:send("b", "is never read")
    end),
    process(0, { name = "b" }, function(p)
      local data = p:attach("data", "rw")
      p:receive()
      p:write(data, 0, 2)
      p:send("a", "your turn")
    end),
  },
}
