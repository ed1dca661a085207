-- Remarks about a process or an object that the caller does not reach.
-- explore | 0 | this process is on another node
-- explore | 0 | these are two objects
return scenario {
  nodes = 2, run = channel.shared_memory {}, expect = { race_free = "any" },
  processes = {
    process(0, function(p) p:attach("data", "rw", { file = true }) end),
    process(0, function(p) p:attach("data", "rw") p:kill("remote") end),
    process(1, { name = "remote" }, function(p) p:sleep("1ms") end),
  },
}
