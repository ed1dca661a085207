-- How do processes detect a deadlock?
--
-- Each process holds one resource and waits for the next; no node sees the whole wait-for graph. A
-- node that has waited for 50 ms sends a PROBE to the holder of the resource. If the holder is also
-- waiting, it forwards the PROBE (Chandy, Misra, Haas). If the PROBE returns to the first node,
-- there is a cycle; n nodes need n probes. The first node loses its resource; the others continue.
--
-- If all nodes search at the same time (--set at_once=true), all find the cycle: n*n probes and n
-- victims, although one is enough. No node can know that the others have found the cycle, too.

local nodes = param("nodes", 4, "number of nodes and of resources")
local at_once = param("at_once", false, "all nodes request and search at the same time")
local probes, cost = 0, {}
local delay = math.max(50, nodes + 18) * ms -- longer in a large ring: one search must end first

on({ sent = "PROBE" }, function() probes = probes + 1 end)
on({ indication = "DEADLOCK" }, function(e) cost[e.node] = probes end)

local function eater(p)
  local own, other = p.node, (p.node + 1) % nodes
  repeat
    p:lock(own)
    p:sleep((p.node == 0 or at_once) and "10ms" or delay)
    p:lock(other)
    p:sleep("5ms")
    p:unlock(other)
    local kept = p:unlock(own)
    if not kept then
      p:note("was the victim, found with " .. cost[p.node] .. " probes")
      p:sleep(p.node * 100 * ms)
    end
  until kept
end

local processes = {}
for i = 0, nodes - 1 do processes[i + 1] = process(i, eater) end

return scenario {
  nodes = nodes, resources = nodes,
  run = mutex.chandy_misra_haas {
    delay = delay, preempt = true, mutex = mutex.ricart_agrawala {},
  },
  processes = processes,
  expect = {
    mutual_exclusion = "holds", every_request_granted = "holds", no_deadlock = "violated",
    deadlock_detected = "holds", no_phantom_deadlock = "holds",
  },
  preempt   = false,
}
