-- Timeouts would end this deadlock, but the limit of events ends the run before them.
local function client(first, second)
  return function(p)
    p:lock(first)
    p:sleep("5ms")
    if p:lock(second, { timeout = "50ms" }) then p:unlock(second) end
    p:unlock(first)
  end
end
return scenario {
  nodes = 3, resources = 2, run = mutex.coordinator {}, events = 40,
  processes = {
    process(1, { name = "a" }, client(0, 1)), process(2, { name = "b" }, client(1, 0)),
    process(0, function(p) for _ = 1, 99 do p:sleep("1ms") end end),
  },
}
