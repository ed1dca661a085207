-- A server waits for a page that was lost.
-- explore | 0 | every_process_ends +holds
-- explore --faults 'loss 1' | 1 | every_process_ends +violated
return scenario {
  nodes = 2, run = memory.write_invalidate {},
  processes = { process(1, function(p) p:serve() p:read(0) end) },
}
