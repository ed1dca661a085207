-- The steps do not show that a full mailbox discards a text, so a line after them says it.
-- explore | 1 | In this run, at node 0, the mailbox is full: a text from node 2 is lost.
return scenario {
  nodes = 3, run = channel.mailbox { mails = 1 },
  processes = {
    process(0, function(p) p:receive() p:receive() end),
    process(1, function(p) p:send(0, "a") end),
    process(2, function(p) p:send(0, "b") end),
  },
}
