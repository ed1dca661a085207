-- Can processes use a shared memory that is not the one of dasim?
local processes = {}
for i = 1, param("writers", 1) do
  processes[i] = process(0, function(p) p:write(p:attach("word", "rw"), 0, 7) end)
end
if param("spins", false) then
  processes[#processes + 1] = process(0, function(p)
    local word = p:attach("word", "rw")
    while p:read(word, 0) ~= 8 do p:sleep("1ms") end
  end)
end

return scenario {
  nodes = 1,
  run = channel.words { mistake = param("mistake", 0) },
  processes = processes,
  expect = { race_free = param("race_free", "holds") },
}
