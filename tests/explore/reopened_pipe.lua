-- A node is the same again after a named pipe is closed and opened, even while a process waits.
-- explore --states 20000 | 0 | every_process_ends +holds in all runs
local function in_loop(mode, use)
  return process(0, function(p)
    p:serve()
    p:signal("SIGPIPE", "ignore")
    p:mkfifo("f")
    while true do
      local file = p:open("f", mode)
      use(p, file)
      p:close(file)
    end
  end)
end
return scenario {
  nodes = 1,
  run = channel.pipe { pool = "128KiB" },
  processes = {
    process(0, function(p) p:serve() p:mkfifo("other") p:open("other", "r") end),
    in_loop("r", function(p, file) p:read(file) end),
    in_loop("w", function() end),
  },
}
