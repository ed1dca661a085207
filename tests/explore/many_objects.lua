-- The first state has two steps for each object and client, and each step makes a new, large node.
-- explore --time 100ms | 3 | the limit of --time is reached
-- explore --set objects=17000 | 2 | a client has too many possible requests
return scenario {
  nodes = 2, objects = param("objects", 16000), run = memory.write_invalidate {},
  workload = memory_clients { accesses = 1, writes = "50%", think = "1ms" },
}
