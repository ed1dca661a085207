-- A new socket does not take the place of a closed one to which something still refers, and
-- connections are accepted in their order, whichever places they have.
-- explore | 0 | every_process_ends +holds in all runs
local function bound(p, type, name)
  local s = p:socket("unix", type)
  assert(p:bind(s, name))
  return s
end

local function connected(p, type, name)
  local s = p:socket("unix", type)
  assert(p:connect(s, name))
  return s
end

return scenario {
  nodes = 1,
  run = channel.socket { sockets = 12, buffer = "2KiB" },
  processes = {
    process(0, function(p)
      local receiver = bound(p, "datagram", "receiver")
      local sender = connected(p, "datagram", "receiver")
      p:write(sender, "text")
      p:close(sender)
      local later = bound(p, "datagram", "later")
      local text, from = p:receive_from(receiver)
      assert(text == "text" and from ~= "later", "a datagram")
      p:close(later)
      local peer = p:socket("unix", "datagram")
      assert(not p:connect(peer, "later"), "a name")

      local listener = bound(p, "stream", "listener")
      p:listen(listener)
      local spare = { p:socket("unix", "stream"), p:socket("unix", "stream") }
      local first = connected(p, "stream", "listener")
      p:close(spare[1])
      p:close(spare[2])
      local second = connected(p, "stream", "listener")
      p:write(first, "1")
      p:write(second, "2")
      assert(p:read(p:accept(listener)) == "1", "the order")
    end),
  },
}
