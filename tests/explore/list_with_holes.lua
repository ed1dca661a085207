-- Two tables have the same entries, but not the same length. They are two states of the process.
-- explore | 1 | every_process_ends +violated
return scenario {
  nodes = 1, run = channel.shared_memory {},
  processes = {
    process(0, function(p)
      local words, list = p:attach("words", "rw", { atomic = true }), { 1 }
      if p:read(words, 0) == 1 then list = { 1, nil, nil, 4 } else list[4] = 4 end
      p:read(words, 1)
      if #list == 4 then p:wait(p:semaphore("never", 0)) end
    end),
    process(0, function(p)
      p:sleep(exponential("1s"))
      p:write(p:attach("words", "rw", { atomic = true }), 0, 1)
    end),
  },
}
