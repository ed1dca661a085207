-- Processes share nodes, give up, fork, and wait forever: records of the kinds CLIENT and PROCESS.
local function takes(first, second)
  return function(p)
    p:lock(first) p:sleep("5ms") p:lock(second) p:unlock(second) p:unlock(first)
  end
end
local function mutexes(first, second)
  return function(p) p:lock(p:mutex(first)) p:sleep("1ms") p:lock(p:mutex(second)) end
end
return scenario {
  nodes = 3, resources = 2, run = { mutex.coordinator {}, channel.shared_memory {} },
  links = { latency = "1ms" }, preempt = false,
  processes = {
    process(1, takes(0, 1)), process(1, takes(1, 0)), process(2, takes(0, 1)),
    process(2, function(p) p:sleep("4ms") p:lock(1, { timeout = "2ms" }) end),
    process(0, mutexes("a", "b")), process(0, mutexes("b", "a")),
    process(0, function(p)
      p:fork(function(child) child:sleep("1ms") end)
      p:wait()
      p:fork(takes(0, 1))
      p:wait()
    end),
  },
}
