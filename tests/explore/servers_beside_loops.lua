-- A server that has a semaphore open is no help if it leaves its use to others.
-- explore --set case=bystander | 3 | servers can end up in a deadlock
-- explore --set case=idle_bystander | 3 | servers can end up in a deadlock
-- explore --set case=bystander --set right=true | 0 | every_process_ends +holds in all runs
-- explore --set case=monitor | 0 | every_process_ends +holds in all runs
-- explore --set case=pool | 0 | every_process_ends +holds in all runs
-- explore --set case=polling_pool | 0 | every_process_ends +holds in all runs
local right = param("right", false)

local function server(round)
  return process(0, function(p)
    p:serve()
    local shared = {
      room = p:semaphore("room", 2), items = p:semaphore("items", 0),
      monitor = p:monitor("m"), words = p:attach("words", "rw", { atomic = true }),
    }
    while true do round(p, shared) end
  end)
end

local producer = server(function(p, s) p:wait(s.room) p:post(s.items) end)
local consumer = server(function(p, s) p:wait(s.items) if right then p:post(s.room) end end)
local logger = server(function(p, s) p:write(s.words, 0, 1) end)
local idle = server(function(p) p:receive() end)

local sleeper = server(function(p, s)
  p:enter(s.monitor)
  p:wait(s.monitor, "a")
  p:leave(s.monitor)
end)
local waker = server(function(p, s)
  p:enter(s.monitor)
  p:signal(s.monitor, "a")
  p:leave(s.monitor)
end)

local worker = server(function(p, s) p:wait(s.items) end)
local dispatcher = server(function(p, s) p:receive() p:post(s.items) end)
local acceptor = process(0, function(p)
  p:serve()
  local words = p:attach("words", "rw", { atomic = true })
  while p:receive() do p:write(words, 0, 1) end
end)
local poller = server(function(p, s) if p:read(s.words, 0) == 1 then p:post(s.items) end end)

local cases = {
  bystander = { producer, consumer, logger },
  idle_bystander = { producer, consumer, idle },
  monitor = { sleeper, waker },
  pool = { dispatcher, worker },
  polling_pool = { acceptor, poller, worker },
}

return scenario {
  nodes = 1, duration = "10ms", processes = cases[param("case", "bystander")],
  run = { channel.shared_memory {}, channel.mailbox {} },
}
