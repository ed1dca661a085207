-- In the run that repeats a search, a kill closes the pipe before the next step begins.
-- explore | 1 | The same as a scenario
return scenario {
  nodes = 1, run = channel.pipe {},
  processes = {
    process(0, { name = "reader" }, function(p)
      p:mkfifo("q")
      p:open("q", "r")
      p:kill("reader")
    end),
    process(0, { name = "writer" }, function(p)
      p:signal("SIGPIPE", "ignore")
      p:mkfifo("q")
      assert(p:write(p:open("q", "w"), "x"))
    end),
  },
}
