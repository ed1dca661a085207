-- A server waits for something that no request can bring. Another server is alive.
-- explore --set call=pipe | 1 | every_process_ends +violated
-- explore --set call=dup | 1 | every_process_ends +violated
-- explore --set call=fifo | 1 | every_process_ends +violated
-- explore --set call=fifo --set node=0 | 0 | every_process_ends +holds
-- explore --set call=select | 1 | every_process_ends +violated
-- explore --set call=retry | 3 | no room
-- explore --set call=lock | 1 | every_request_granted +violated
-- explore --set call=lock --set lock=token_ring | 1 | every_request_granted +violated
local long = ("x"):rep(70000)
local calls = {
  pipe = function(p) p:write(select(2, p:pipe()), long) end,
  dup = function(p) p:write(p:dup(select(2, p:pipe())), long) end,
  fifo = function(p) p:mkfifo("f") p:write(p:open("f", "rw"), long) end,
  select = function(p)
    local _, w = p:pipe()
    p:write(w, long:sub(1, 65536))
    p:select({}, { w })
  end,
  retry = function(p)
    local _, w = p:pipe()
    p:nonblock(w, true)
    p:write(w, long)
    while true do p:write(w, "x") end
  end,
  lock = function(p) p:lock(0) p:unlock(0) end,
}
local call = calls[param("call", "pipe")]

return scenario {
  nodes = 2,
  run = { mutex[param("lock", "coordinator")] {}, channel.pipe {}, channel.mailbox {} },
  processes = {
    process(param("node", 1), function(p) p:serve() call(p) end),
    process(0, function(p) p:serve() p:sleep("10ms") p:lock(0) p:receive() end),
  },
}
