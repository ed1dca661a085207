-- If `user` names the mutex first, the call of `owner` is a mistake.
-- explore | 2 | mutex_options.lua:7: the mutex "m" was created with other options, in line 8;
-- explore --set same=true | 0 | every_process_ends +holds in all runs
local options = param("same", false) and { robust = true } or nil
return scenario {
  nodes = 1, run = channel.shared_memory {}, processes = {
    process(0, { name = "owner" }, function(p) p:mutex("m", { robust = true }) end),
    process(0, { name = "user" }, function(p) p:sleep("10ms") p:mutex("m", options) end),
  },
}
