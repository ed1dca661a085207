-- Each process restores a shared variable, but the other one can see the change before.
-- explore | 2 | changes a variable that other processes can read
local inside = 0

local function visitor(p)
  p:sleep(exponential("1s"))
  p:lock(p.node)
  inside = inside + 1
  assert(inside == 1)
  p:sleep("1ms")
  inside = inside - 1
  p:unlock(p.node)
end

return scenario {
  nodes = 2, resources = 2, run = mutex.coordinator {},
  processes = { process(0, visitor), process(1, visitor) },
}
