-- A kill of a process that has ended changes nothing: the server only polls, as a run says, too.
-- explore | 3 | servers can end up in a deadlock
return scenario {
  nodes = 1, run = channel.shared_memory {}, duration = "1ms",
  processes = {
    process(0, function(p)
      local flags = p:attach("flags", "rw", { atomic = true })
      p:serve()
      while p:read(flags, 0) == 0 do p:kill("other") end
    end),
    process(0, { name = "other" }, function() end),
  },
}
