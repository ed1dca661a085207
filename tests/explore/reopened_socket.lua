-- A node is the same again after a UNIX socket is closed and another one is created, and after the
-- bytes of a stream are read. An Internet socket takes another port each time: the result says so.
-- explore --states 20000 | 0 | every_process_ends +holds in all runs
-- explore --states 20000 --set reconnect=false | 0 | every_process_ends +holds in all runs
-- explore --states 300 --set unix=false | 3 | client creates or connects an Internet socket
local unix, reconnect = param("unix", true), param("reconnect", true)
local domain = unix and "unix" or "internet"

local function connect(p)
  while true do
    local s = p:socket(domain, "stream")
    if unix and p:connect(s, "s") or not unix and p:connect(s, 0, 80) then return s end
    p:close(s)
  end
end

return scenario {
  nodes = 1,
  run = channel.socket { sockets = 6, buffer = "2KiB" },
  processes = {
    process(0, { name = "server" }, function(p)
      p:serve()
      local listener = p:socket(domain, "stream")
      assert(p:bind(listener, unix and "s" or 80) and p:listen(listener))
      while true do
        local s = p:accept(listener)
        while p:read(s) == "ask" do p:write(s, "answer") end
        p:close(s)
      end
    end),
    process(0, { name = "client" }, function(p)
      p:serve()
      while true do
        local s = connect(p)
        repeat
          p:write(s, "ask")
          assert(p:read(s) == "answer")
        until reconnect
        p:close(s)
      end
    end),
  },
}
