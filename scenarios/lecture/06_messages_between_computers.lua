-- How do two processes communicate if they run on different computers?
--
-- They send messages, and a message can be lost. A mailbox is the simplest service of this kind:
-- each text is one message, and there is no acknowledgement. Here node 0 asks 20 questions over
-- links that lose 25% of the messages. If no answer arrives within 5 ms, node 0 repeats the
-- question. So node 1 receives some questions twice: it cannot know that its answer was lost.

local loss = param("loss", "25%", "ratio of lost messages")

return scenario {
  nodes = 2,
  run = channel.mailbox {},
  links = { latency = "1ms", loss = loss },
  processes = {
    process(0, { name = "asks" }, function(p)
      local sent = 0
      for i = 1, 20 do
        local answer
        repeat
          p:send("answers", "question " .. i)
          sent = sent + 1
          repeat
            answer = p:receive({ timeout = "5ms" })
          until not answer or answer == "answer to question " .. i
        until answer
      end
      p:note("20 answers to " .. sent .. " questions")
      for _ = 1, 10 do p:send("answers", "end") end
    end),
    process(1, { name = "answers" }, function(p)
      p:serve() -- it waits forever if every "end" is lost
      local received = 0
      while true do
        local text, from = p:receive()
        if text == "end" then break end
        received = received + 1
        p:send(from, "answer to " .. text)
      end
      p:note("heard " .. received .. " questions")
    end),
  },
  preempt = false,
}
