-- A writer is killed when it has room again, but has not yet written the rest.
-- explore | 1 | the rest is missing
local function writer(p)
  p:mkfifo("f")
  p:write(p:open("f", "w"), ("a"):rep(70000))
end

local function reader(p)
  p:mkfifo("f")
  local r = p:open("f", "r")
  local text = p:read(r, 65536)
  p:sleep("10us")
  p:kill("writer")
  assert(#text + #p:read(r, 65536) == 70000, "the rest is missing")
end

return scenario {
  nodes = 1, run = channel.pipe {},
  processes = { process(0, { name = "writer" }, writer), process(0, { name = "reader" }, reader) },
}
