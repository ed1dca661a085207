-- Whether the port is free again depends on the time. The advice must lead to a result.
-- explore --untimed | 2 | try time_wait = 0
-- explore --untimed --set time_wait=0s | 0 | every_process_ends +holds in all runs
-- An unused transport does not make the nodes large.
-- explore --untimed --set time_wait=0s --set transport=true --memory 1200KiB | 0 | holds in all
local function restarts(p)
  local listener, client = p:socket("internet", "stream"), p:socket("internet", "stream")
  p:bind(listener, 80)
  p:listen(listener)
  p:connect(client, 0, 80)
  p:close(p:accept(listener))
  p:close(client)
  p:close(listener)
  assert(p:bind(p:socket("internet", "stream"), 80))
end

return scenario {
  nodes = 1,
  run = channel.socket {
    sockets = 3, buffer = "2KiB", time_wait = param("time_wait", "60s"),
    transport = param("transport", false) and transport.sliding_window {} or nil,
  },
  processes = { process(0, restarts) },
}
