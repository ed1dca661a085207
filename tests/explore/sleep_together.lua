-- The deadlock needs only 300 ms if the philosophers think at the same time.
-- only a random run has it
-- explore | 1 | --set preempt=false` violates every_process_ends
-- explore --set last=301ms | 3 | sleep one after the other, which takes longer than the `duration`
local philosophers, last = {}, param("last", "300ms")
for i = 0, 4 do
  philosophers[i + 1] = process(0, function(p)
    local left, right = p:mutex("fork" .. i), p:mutex("fork" .. (i + 1) % 5)
    p:sleep(i == 4 and last or "300ms")
    p:lock(left) p:lock(right) p:unlock(right) p:unlock(left)
  end)
end
return scenario {
  nodes = 1, run = channel.shared_memory {}, processes = philosophers, duration = "1s",
}
