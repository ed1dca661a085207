-- The end of the writer makes room for the reader's text, but orders nothing. So the two accesses
-- race, although they are never possible at the same time. The random runs lose the text.
-- explore | 3 | race_free +inconclusive: .* makes room in the full mailbox
-- explore --set mutex=true | 0 | race_free +holds in all runs
-- explore --set unread=false | 0 | race_free +holds in all runs
local has_mutex, is_unread = param("mutex", false), param("unread", true)

local function access(p, write)
  local data, m = p:attach("data", "rw"), has_mutex and p:mutex("m")
  if m then p:lock(m) end
  if write then p:write(data, 0, 1) else p:read(data, 0) end
  if m then p:unlock(m) end
end

return scenario {
  nodes = 2, links = { fifo = true },
  run = { channel.shared_memory {}, channel.mailbox { mails = 1 } },
  processes = {
    process(0, { name = "writer" }, function(p)
      p:send("sender", "ready")
      p:sleep("1s")
      access(p, true)
      if not is_unread then p:receive() end
    end),
    process(0, { name = "reader" }, function(p)
      p:serve()
      p:wait(p:semaphore("late", 0))
      p:receive()
      access(p, false)
    end),
    process(0, { name = "waker" }, function(p)
      p:serve()
      p:receive()
      p:post(p:semaphore("late", 0))
    end),
    process(1, { name = "sender" }, function(p)
      p:receive()
      p:send("writer", "fills the mailbox")
      p:sleep("100ms")
      p:send("reader", "needs room")
      p:send("waker", "comes last")
    end),
  },
}
