-- No variable of the process changes, so none is blamed for a search without end.
-- explore --states 1000 | 3 | process server has been in [0-9]+ different states in line 8
return scenario { nodes = 1, run = channel.shared_memory {}, processes = {
  process(0, { name = "server" }, function(p)
    p:serve()
    local m = p:mutex("m", { type = "recursive" })
    while true do
      p:lock(m)
    end
  end),
} }
