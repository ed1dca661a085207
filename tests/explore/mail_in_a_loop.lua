-- A mailbox is the same again after a text is read.
-- explore --states 20000 | 0 | every_process_ends +holds in all runs
local function player(other, begins)
  return process(1 - other, function(p)
    p:serve()
    if begins then p:send(other, "ball") end
    while true do p:send(other, (p:receive())) end
  end)
end
return scenario { nodes = 2, run = channel.mailbox {}, processes = { player(1, true), player(0) } }
