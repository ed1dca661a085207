-- The search contains this run, but it never ends, and the limit leaves no room for such runs.
-- explore --faults "duplicate 1" --memory 2MB | 3 | has not looked at the runs that never end
property("other_order", "the nodes do not enter in the order 2, 0, 1", function(run)
  local steps = ""
  for i, e in ipairs(run.history) do
    if i <= 12 then steps = steps .. e.name:sub(1, 1) .. e.node end
  end
  if steps == "A0A2A1G2R2G0R0G1R1" then return "they do" end
end)

return scenario {
  nodes = 3, run = mutex.token_ring {}, shuffle_ties = true, duration = "200ms", settle = "200ms",
  links = { latency = uniform("1ms", "2ms"), fifo = true },
  workload = lock_clients { think = uniform("1ms", "3ms"), hold = "1ms", entries = 1 },
  expect = { mutual_exclusion = "any", every_request_granted = "any" },
}
