-- How long does a search through all runs of a lock take?
local options = {
  ricart_agrawala = { echo = param("echo", false) },
  coordinator     = {},
  maekawa         = {},
}
local timed_options = {
  ricart_agrawala = { request_timeout = "50ms" },
  coordinator     = { request_timeout = "20ms", lease = "40ms" },
}
local algorithm = param("algorithm", "ricart_agrawala")

return scenario {
  nodes = param("nodes", 3),
  run = mutex[algorithm]((param("timed", false) and timed_options or options)[algorithm]),
  links = { latency = uniform("1ms", "3ms"), fifo = algorithm == "maekawa" },
  workload = lock_clients {
    think = uniform(0, "3ms"), hold = "5ms", entries = param("entries", 1),
  },
  -- Each of them needs another search. Spin checks no such properties, either.
  expect = { bounded_bypass = "any", granted_in_order = "any" },
}
