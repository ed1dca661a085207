-- The list of `audit` ends at the first mutex that it could not open, so it misses the deadlock.
-- explore --set descriptors=2 | 0 | failed with EMFILE.*set `descriptors`
-- explore --set descriptors=4 | 1 | every_process_ends +violated
return scenario {
  nodes = 1, run = channel.shared_memory { descriptors = param("descriptors", 4) }, processes = {
    process(0, { name = "audit" }, function(p)
      local accounts = {}
      for i = 1, 4 do accounts[i] = p:mutex("account" .. i) end
      for _, account in ipairs(accounts) do p:lock(account) end
      for _, account in ipairs(accounts) do p:unlock(account) end
    end),
    process(0, { name = "transfer" }, function(p)
      local from, to = p:mutex("account4"), p:mutex("account3")
      p:lock(from) p:lock(to) p:unlock(to) p:unlock(from)
    end),
  },
}
