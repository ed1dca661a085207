-- A lock gives up after 1,000 tries, so its search ends.
-- explore | 3 | only --states lets the search go on
-- explore --states 100000 | 0 | race_free +holds in all runs
local function worker(p)
  local lock, data = p:attach("lock", "rw", { atomic = true }), p:attach("data", "rw")
  for try = 1, 1000 do
    if p:test_and_set(lock, 0) == 0 then
      p:write(data, 0, 1)
      p:write(lock, 0, 0)
      return
    end
  end
end
return scenario {
  nodes = 1, run = channel.shared_memory {}, processes = { process(0, worker), process(0, worker) },
}
