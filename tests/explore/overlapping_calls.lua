-- In a run, a process can make a system call while that of another one is pending.
-- explore | 0 | system calls do not overlap
property("in_turn", "the first write ends before the second one begins", function(run)
  local first, second = run.STORE[1], run.STORE[2]
  if second and first.process ~= second.process then return "two calls are pending" end
end)

local function writer(delay)
  return function(p)
    p:sleep(delay)
    p:write(p:attach("flag", "rw", { atomic = true }), 0, 1)
  end
end

return scenario {
  nodes = 1, run = channel.shared_memory {},
  processes = { process(0, writer("0us")), process(0, writer("1us")) },
}
