-- In Lua, "" is true. A run needs many events to recognise this loop.
-- explore | 1 | violates every_process_ends, too
-- only a random run confirms the violation.
return scenario { nodes = 1, run = channel.pipe {}, processes = {
  process(0, function(p)
    local r, w = p:pipe()
    p:close(w)
    while p:read(r) do end
  end) } }
