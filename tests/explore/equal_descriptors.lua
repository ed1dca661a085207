-- Descriptors are equal if they have the same module and number, as in C.
-- explore | 0 | every_process_ends +holds in all runs
return scenario {
  nodes = 1,
  run = { channel.pipe {}, channel.socket {}, channel.shared_memory {} },
  processes = {
    process(0, function(p)
      local r, w = p:pipe()
      p:close(r)
      local again = p:pipe()
      assert(r == again and r ~= w and r ~= p:dup(again) and r ~= tonumber("3") and r ~= 3 * ms)
      assert(r ~= p:socket("unix", "stream"))
      local names = { [r] = "r", [w] = "w", [p:mutex("key")] = "mutex" }
      assert(names[again] == "r" and names[w] == "w", "they are also equal as keys")
      local closed = p:mutex("a")
      p:detach(closed)
      assert(closed ~= p:mutex("b"), "a closed mutex gives EBADF, so it is not the new one")
    end),
  },
}
