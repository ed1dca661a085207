-- A search opens a segment before all other steps. The writer can continue then, too: a run in
-- which only the reader makes steps is not fair.
-- explore | 0 | every_process_ends +holds in all runs
-- explore --set serve=true | 0 | every_process_ends +holds in all runs
local serve = param("serve", false)
return scenario {
  nodes = 1,
  run = channel.shared_memory {},
  processes = {
    process(0, { name = "reader" }, function(p)
      if serve then p:serve() end
      repeat
        local flag = p:attach("flag", "rw", { atomic = true })
        local seen = p:read(flag, 0)
        p:detach(flag)
      until seen == 1 and not serve
    end),
    process(0, { name = "writer" }, function(p)
      p:write(p:attach("flag", "rw", { atomic = true }), 0, 1)
    end),
  },
}
