-- The note of the parent has the words of a kill, but only the child was killed.
return scenario { nodes = 1, run = channel.shared_memory {}, processes = {
  process(0, { name = "parent" }, function(p)
    local child = p:fork({ name = "child" }, function(c) c:sleep("1s") end)
    p:sleep("1ms")
    p:kill(child)
    local _, status = p:wait(child)
    p:note("killed by " .. status)
    p:wait(p:semaphore("done", 0))
  end) } }
