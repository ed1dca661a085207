-- A client finds its socket empty before the server, which waited for room, has written the rest.
-- explore | 1 | the answer is incomplete
-- explore --set waits=true | 0 | every_process_ends +holds in all runs
local waits = param("waits", false)

local function server(p)
  local l = p:socket("unix", "stream")
  p:bind(l, "s")
  p:listen(l)
  p:write(p:accept(l), ("a"):rep(10000))
end

local function client(p)
  local s = p:socket("unix", "stream")
  while not p:connect(s, "s") do p:sleep("1ms") end
  local text = p:read(s, 10000)
  p:sleep("10us")
  while waits and #text < 10000 or p:available(s) > 0 do text = text .. p:read(s, 10000) end
  assert(#text == 10000, "the answer is incomplete")
end

return scenario {
  nodes = 1, run = channel.socket {},
  processes = { process(0, { name = "server" }, server), process(0, { name = "client" }, client) },
}
