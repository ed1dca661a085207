-- The table of the reader makes its states different; `i` has only twelve values.
-- explore --states 5000 | 3 | different states in line 11: perhaps a table
local function writer(p)
  local word = p:attach("a", "rw", { atomic = true })
  for i = 1, 10 do p:write(word, 0, i) end
end
local function reader(p)
  local word = p:attach("a", "rw", { atomic = true })
  local seen = {}
  for i = 1, 12 do
    seen[i] = p:read(word, 0)
  end
  for i = 2, #seen do assert(seen[i] >= seen[i - 1]) end
end
return scenario {
  nodes = 1, run = channel.shared_memory {}, processes = { process(0, writer), process(0, reader) },
}
