-- One server goes on for ever. If it forgets an unlock, the other one never gets the mutex.
-- explore --set forgets=true | 3 | behind a process that goes on for ever
-- explore --set forgets=false | 0 | every_process_ends +holds
local function server(forgets)
  return function(p)
    p:serve()
    local m = p:mutex("m", { type = "recursive" })
    if forgets then p:lock(m) end
    while true do p:lock(m) p:unlock(m) end
  end
end

return scenario {
  nodes = 1,
  run = channel.shared_memory {},
  processes = { process(0, server(param("forgets", true))), process(0, server(false)) },
}
