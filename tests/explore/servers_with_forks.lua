-- A random run has the deadlock. The search has this run, too, but cannot judge it, and says why.
-- explore | 3 | violates every_process_ends; servers can end up
local function philosopher(first, second)
  return process(0, function(p)
    p:serve()
    local a, b = p:semaphore(first, 1), p:semaphore(second, 1)
    while true do p:wait(a) p:sleep("1ms") p:wait(b) p:post(b) p:post(a) end
  end)
end
return scenario {
  nodes = 1,
  run = channel.shared_memory {},
  duration = "1s",
  processes = { philosopher("x", "y"), philosopher("y", "x") },
}
