-- In some runs, the writer opens a pipe and keeps no variable for it. Its end closes the pipe.
-- explore | 0 | every_process_ends +holds
local function writer(p)
  local flags = p:attach("flags", "rw", { atomic = true })
  if p:read(flags, 0) == 1 then p:open("f", "w", { nonblock = true }) end
  p:write(flags, 1, 1)
end

local function reader(p)
  local flags = p:attach("flags", "rw", { atomic = true })
  p:mkfifo("f")
  local pipe = p:open("f", "r", { nonblock = true })
  p:nonblock(pipe, false)
  p:write(flags, 0, 1)
  p:read(pipe)
end

return scenario {
  nodes = 1, run = { channel.shared_memory {}, channel.pipe {} },
  processes = { process(0, writer), process(0, reader) },
}
