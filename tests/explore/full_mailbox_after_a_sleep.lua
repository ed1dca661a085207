-- In the repeated run, the second text must reach the full mailbox before the next step.
-- explore | 1 | every_process_ends +violated
return scenario { nodes = 1, run = channel.mailbox { mails = 1 }, processes = {
  process(0, { name = "a" }, function(p) p:receive() p:receive() end),
  process(0, { name = "b" }, function(p) p:send("a", "1") p:sleep("1ms") p:send("a", "2") end),
} }
