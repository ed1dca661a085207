-- Two processes add 1 without a lock. The order of the modules in `run` does not matter.
-- explore | 1 | race_free +violated
-- explore --set memory_first=false | 1 | race_free +violated
local function add(p)
  local m = p:attach("count", "rw")
  p:write(m, 0, p:read(m, 0) + 1)
end

return scenario {
  nodes = 1, processes = { process(0, add), process(0, add) },
  run = param("memory_first", true) and { channel.shared_memory {}, channel.pipe {} }
    or { channel.pipe {}, channel.shared_memory {} },
}
