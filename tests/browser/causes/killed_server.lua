-- The server is killed before it answers. The copy of the request does no harm.
return scenario {
  nodes = 2, run = channel.mailbox {}, preempt = false,
  processes = {
    process(0, { name = "a" }, function(p) p:send("b", "x") p:receive() end),
    process(1, { name = "b" }, function(p) p:receive() p:sleep("5ms") p:send("a", "ok") end),
  },
  faults = { at("3ms", kill("b")), duplicate("MAIL", nth(1)) },
}
