-- Two nodes write at the same time. Which write does the page name?
return scenario {
  nodes = 3, run = memory.write_update {}, duration = "40ms",
  links = { fifo = true, latency = uniform("1ms", "2ms") },
  workload = memory_clients { think = "8ms", writes = "50%" },
}
