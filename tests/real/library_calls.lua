-- Does each node have a C library of its own?
return scenario { nodes = 3, run = application.library_calls {}, duration = "10ms",
  faults = { at("500us", step_clock(all(), "-2ms")) } }
