-- Does a counter hand out a number twice if it does not sync before it answers?
local sync = param("sync", "boot", 'when the node syncs: "boot", "always" or "never"')

local counter = algorithm {
  name = "counter",
  requests = { NEXT = {} },
  indications = { NUMBER = { value = 0 } },
  stable = { last = 0 },
  on_boot = function(me)
    if sync ~= "never" then me:sync() end
  end,
  on_request = {
    NEXT = function(me)
      me.last = me.last + 1
      if sync == "always" then me:sync() end
      me:indicate("NUMBER", { value = me.last })
    end,
  },
}

property("never_counts_twice", "each number is one more than the one before", function(run)
  for i, e in ipairs(run.NUMBER) do
    if e.value ~= i then return "the number " .. e.value .. " comes again", e end
  end
end)

return scenario {
  nodes = 1, run = counter {}, duration = "1s",
  faults = { every("50ms", request(0, "NEXT")) },
}
