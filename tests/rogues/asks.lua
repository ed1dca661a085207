-- A process makes a request that the module must declare itself.
return scenario {
  nodes = 2, run = mutex[param("algorithm", "coordinator")] {},
  processes = { process(0, function(p) p:ask("PING") end) },
}
