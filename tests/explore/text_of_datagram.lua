-- The steps show the data of a datagram without its address.
-- explore | 1 | send_to\(socket 3\) with 'hi' to 'log' \(
-- explore | 1 | receive_from\(socket 3\): 'hi' \(
-- explore --set domain=internet | 1 | send_to\(socket 3\) with 'hi' \(
-- explore --set domain=internet | 1 | receive_from\(socket 3\): 'hi' \(
local domain = param("domain", "unix")
return scenario {
  nodes = 1, run = channel.socket {}, processes = { process(0, function(p)
    local s = p:socket(domain, "datagram")
    p:bind(s, domain == "unix" and "log" or 1)
    if domain == "unix" then p:send_to(s, "log", "hi") else p:send_to(s, 0, 1, "hi") end
    assert(p:receive_from(s) == "ho")
  end) },
}
