-- A property reads the time in other ways than with `e.at`. In rare runs, the grant is late.
-- explore | 3 | in_time +not checked: line 8 reads the time with now
-- explore --set reads=text | 3 | in_time +not checked: line 9 reads the time .* with tostring
-- explore --set reads=reason | 1 | in_time +violated
local reads = param("reads", "now")
property("in_time", "the lock is granted in time", function(run)
  local e = run.GRANTED[1]
  if e and reads == "now" and now() > 15 * ms then return "late", e end
  if e and reads == "text" and tostring(e):find("at 15") then return "late", e end
  if e and reads == "reason" then return tostring(e), e end
end, { at = "GRANTED" })
return scenario { nodes = 2, run = mutex.coordinator {}, links = { latency = exponential("1ms") },
  workload = lock_clients { clients = { 1 }, entries = 1 } }
