-- The steps show all bytes of a text, also those after a zero byte.
-- explore | 1 | receives MAIL '\\x00one\\x00two' from node 0
-- explore | 1 | with '\\x00one\\x00two'
-- repeated | an assertion failed
return scenario {
  nodes = 2, run = channel.mailbox {},
  processes = {
    process(0, function(p) p:send(1, "\0one\0two") end),
    process(1, function(p) assert(p:receive() == "one") end),
  },
}
