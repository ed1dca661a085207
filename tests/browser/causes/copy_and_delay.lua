-- Does the page name the copy that lets node 1 enter, although another message is late?
return scenario {
  nodes = 3,
  run = mutex.ricart_agrawala {},
  links = { latency = "100us" },
  preempt = false,
  processes = {
    process(0, function(p) p:sleep("1ms") p:lock(0) p:sleep("5ms") p:unlock(0) end),
    process(1, function(p) p:sleep("2ms") p:lock(0) p:sleep("1ms") p:unlock(0) end),
  },
  faults = {
    delay("REQUEST", nth(1), "1.9ms", { from = 0, to = 1 }),
    delay("REQUEST", nth(1), "3.9ms", { from = 0, to = 2 }),
    delay("REQUEST", nth(1), "8ms", { from = 1, to = 0 }),
    delay("REQUEST", nth(1), "4.9ms", { from = 1, to = 2 }),
    delay("REPLY", nth(1), "900us", { from = 1, to = 0 }),
    delay("REPLY", nth(1), "900us", { from = 2, to = 0 }),
    delay("REPLY", nth(1), "1.9ms", { from = 2, to = 1 }),
    duplicate("REPLY", nth(1), "2.9ms", { from = 2, to = 1 }),
  },
  expect = { mutual_exclusion = "violated" },
}
