-- The kill fails only in runs that have no violation.
-- explore | 1 | In some runs of the search, not necessarily in the run below
local function worker(p) local m = p:mutex("m") p:lock(m) p:unlock(m) end

return scenario {
  nodes = 1, run = channel.shared_memory {},
  processes = {
    process(0, { name = "a" }, worker),
    process(0, { name = "b" }, worker),
    process(0, function(p) p:kill("a") end),
  },
}
