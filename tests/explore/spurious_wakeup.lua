-- Only one process waits, so `if` is wrong only if it wakes without a signal.
-- explore | 0 | unlike in POSIX
-- explore --set spurious=true | 1 | assertions +violated
-- explore --set spurious=true --set again=true | 0 | is overtaken for ever
local again = param("again", false)

return scenario {
  nodes = 1, run = channel.shared_memory { spurious = param("spurious", false) },
  processes = {
    process(0, function(p)
      local m, done = p:monitor("m"), p:attach("done", "rw")
      p:enter(m)
      while p:read(done, 0) == 0 do
        p:wait(m, "done")
        if not again then break end
      end
      assert(p:read(done, 0) == 1)
      p:leave(m)
    end),
    process(0, function(p)
      local m, done = p:monitor("m"), p:attach("done", "rw")
      p:enter(m)
      p:write(done, 0, 1)
      p:signal(m, "done")
      p:leave(m)
    end),
  },
}
