-- p:send() never waits. It has no answer only because the node crashes within the call.
-- explore --faults "crash 1" | 1 | sender calls p:send\(\) with 'hello' \(line 4\), and node 0
return scenario { nodes = 2, run = channel.mailbox {}, processes = {
  process(0, { name = "sender" }, function(p) p:send(1, "hello") end),
  process(1, { name = "receiver" }, function(p) p:receive() end),
} }
