-- One step is tried with each value of a large random number. The limit ends these trials, too.
-- explore --jobs 1 --time 500ms | 3 | the limit of --time is reached
return scenario {
  nodes = 1, run = channel.pipe { posix = true }, expect = { every_process_ends = "any" },
  processes = {
    process(0, function(p) p:mkfifo("f") assert(p:read(p:open("f", "r"), 1)) end),
    process(0, function(p)
      p:mkfifo("f")
      local pipe = p:open("f", "w")
      for _, size in ipairs { 100, 100, 65536 } do p:write(pipe, ("b"):rep(size)) end
    end),
  },
}
