-- If `late` is first, the node has no room for the second mutex of `early`.
-- explore | 1 | late opens 'z'
-- explore --set objects=3 | 0 | every_process_ends +holds in all runs
return scenario {
  nodes = 1, run = channel.shared_memory { objects = param("objects", 2) }, processes = {
    process(0, { name = "early" }, function(p) assert(p:mutex("x")) assert(p:mutex("y")) end),
    process(0, { name = "late" }, function(p) p:sleep("10ms") p:mutex("z") end),
  },
}
