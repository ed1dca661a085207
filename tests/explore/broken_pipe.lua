-- The reader can close the pipe before the write, and then the assertion is never tested.
-- explore | 0 | SIGPIPE can kill writer \(line 10\)
local function reader(p)
  p:mkfifo("f")
  p:close(p:open("f", "r"))
end

local function writer(p)
  p:mkfifo("f")
  assert(p:write(p:open("f", "w"), "text"))
end

return scenario {
  nodes = 1, run = channel.pipe {},
  processes = { process(0, reader), process(0, { name = "writer" }, writer) },
}
