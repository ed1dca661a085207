-- One server goes on for ever. If it forgets an unlock, the other one never gets the mutex.
-- explore --set forgets=true | 3 | behind a process that goes on for ever
-- explore --set polls=true | 0 | every_process_ends +holds
-- explore --set forgets=false | 0 | every_process_ends +holds
local polls = param("polls", false, "the holder looks for requests")
local function server(forgets)
  return function(p)
    p:serve()
    local m = p:mutex("m", { type = "recursive" })
    if forgets then p:lock(m) end
    local requests = polls and p:semaphore("requests", 0)
    while true do
      p:lock(m)
      if polls then p:try_wait(requests) end
      p:unlock(m)
    end
  end
end

return scenario {
  nodes = 1,
  run = channel.shared_memory {},
  processes = { process(0, server(param("forgets", true))), process(0, server(false)) },
}
