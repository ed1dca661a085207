-- Two servers open named pipes in opposite order. With a client, they only wait for the next one.
-- explore | 3 | named pipe
-- explore --set client=true | 0 | every_process_ends +holds in all runs
local has_client = param("client", false)
local function server(own, other)
  return process(0, function(p)
    p:serve()
    p:mkfifo(own)
    while true do
      p:close(p:open(own, "r"))
      if not has_client then p:close(p:open(other, "w")) end
    end
  end)
end
local function client(p)
  for _, name in ipairs(has_client and { "a", "b" } or {}) do
    p:mkfifo(name)
    p:close(p:open(name, "w"))
  end
end
return scenario {
  nodes = 1,
  run = channel.pipe {},
  processes = { server("a", "b"), server("b", "a"), process(0, client) },
}
