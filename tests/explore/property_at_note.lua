-- A search has no notes of processes, and no changes of clocks, so it cannot call a property there.
-- explore | 3 | quiet +not checked: its `at` selects notes
-- explore --set at=clock | 3 | quiet +not checked: its `at` selects changes of links, clocks
property("quiet", "nothing happens before a process has ended", function(run)
  if #run.EXIT == 0 then return "too early" end
end, { at = param("at", "note") })

local function flag(p) return p:attach("flag", "rw", { atomic = true }) end

return scenario {
  nodes = 1, run = channel.shared_memory {},
  processes = {
    process(0, function(p) p:sleep("1s") p:write(flag(p), 0, 1) end),
    process(0, function(p) if p:read(flag(p), 0) == 1 then p:note("seen") end end),
  },
}
