-- The semaphore grows without a bound, but `i` does not, so it is not blamed.
-- explore --states 5000 | 3 | the limit of --states is reached; [0-9]+ steps
local function producer(p)
  p:serve()
  local items = p:semaphore("items", 0)
  while true do
    for i = 1, 100 do p:post(items) end
  end
end
return scenario { nodes = 1, run = channel.shared_memory {}, processes = { process(0, producer) } }
