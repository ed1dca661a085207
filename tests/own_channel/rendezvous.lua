-- Two loops meet only after more than 500 rounds. Until then, all their calls fail.
local patience = param("patience", "0s")
local options = patience == "0s" and { timeout = "1ms" } or {}
local processes = {
  process(0, function(p) while not p:receive(options) do p:sleep("1s") end end),
}
if param("sends", true) then
  processes[2] = process(0, function(p)
    p:sleep("500ms")
    while not p:send(0, "") do p:sleep("1001700us") end
  end)
end

return scenario {
  nodes = 1,
  run = channel.rendezvous { patience = patience },
  processes = processes,
  duration = param("duration", "1000s"),
}
