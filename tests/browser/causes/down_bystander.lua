-- Whose access never ends? Node 3, which is down at the end, has no client.

return scenario {
  nodes = 4, run = memory.write_invalidate {},
  processes = { process(2, function(p) p:sleep("5ms") p:write(0, 1) end) },
  faults = { at("1ms", crash(3)), drop("ASK_WRITE", nth(1)) },
}
