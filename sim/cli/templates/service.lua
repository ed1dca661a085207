-- Do all nodes decide on the same value?
--< algorithm
local new_name = algorithm {
  name = "new_name", title = "node 0 takes the first proposal", provides = "new_service",
  -- What it needs. `dasim sweep --chaos allowed` causes only other faults.
  assumes = { "reliable", "no_duplicates", "no_crash" },

  -- The operations of the service: what clients request, and what they learn. Choose your own names
  -- and fields. The default of a field is also its type.
  requests = { PROPOSE = { value = 0 } },
  indications = { DECIDE = { value = 0 } },

  -- What nodes send to each other, with a text for the HTML page.
  messages = {
    PROPOSAL = { "I propose {value}", value = 0 },
    DECISION = { "we take {value}", value = 0 },
  },
  state = { decided = false }, -- what a node remembers, with the first value

  on_request = {
    PROPOSE = function(me, m) me:send(0, "PROPOSAL", { value = m.value }) end,
  },

  on_message = {
    PROPOSAL = function(me, m)
      if not me.decided then
        me.decided = true
        me:send(all(), "DECISION", { value = m.value })
      end
    end,
    DECISION = function(me, m) me:indicate("DECIDE", { value = m.value }) end,
  },
}
--> algorithm

-- What must hold. Each function returns nothing, or the reason why its property does not hold.
property("one_value", "no two nodes decide on different values", function(run)
  for _, e in ipairs(run.DECIDE) do
    if e.value ~= run.DECIDE[1].value then return "node " .. e.node .. " takes " .. e.value, e end
  end
end)

property("was_proposed", "nodes decide only on a value that was proposed", function(run)
  local proposed = {}
  for _, e in ipairs(run.PROPOSE) do proposed[e.value] = true end
  for _, e in ipairs(run.DECIDE) do
    if not proposed[e.value] then return "nobody has proposed " .. tostring(e.value), e end
  end
end)

property("all_decide", "every live node decides", function(run)
  local decided = {}
  for _, e in ipairs(run.DECIDE) do decided[e.node] = true end
  for i, node in pairs(run.nodes) do
    if node.up and not decided[i] then return "node " .. i .. " has not decided" end
  end
end)

return scenario {
  nodes = 5,
  run = new_name {},
  links = { latency = exponential("5ms") },
  faults = { -- what clients do, and what fails
    at("1ms", request(1, "PROPOSE", { value = 7 }), request(2, "PROPOSE", { value = 8 })),
  },
  duration = "1s",
}
