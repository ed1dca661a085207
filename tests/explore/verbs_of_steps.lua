-- Calls that differ only in a flag have different words in the steps of a run.
-- explore | 1 | writer signals 'ready' of 'm'
-- explore | 1 | writer broadcasts 'go' of 'm'
-- explore | 1 | writer locks file 'f' as a reader \(
-- explore | 1 | writer locks file 'g' \(
return scenario { nodes = 1, run = channel.shared_memory {}, processes = {
  process(0, { name = "writer" }, function(p)
    local m = p:monitor("m")
    p:flock(p:attach("f", "rw", { file = true }), "shared")
    p:flock(p:attach("g", "rw", { file = true }), "exclusive")
    p:enter(m) p:signal(m, "ready") p:broadcast(m, "go") p:leave(m)
  end),
  process(0, { name = "reader" }, function(p)
    local m = p:monitor("m")
    p:enter(m) p:wait(m, "go") p:leave(m)
  end),
} }
