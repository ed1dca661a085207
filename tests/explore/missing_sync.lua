-- A search does not find a missing sync, and says so.
-- explore --faults 'restart 1' | 0 | no crash loses unsynced writes
local store = algorithm {
  name = "store", provides = "storage", requests = { SAVE = {} }, stable = { is_saved = false },
  on_boot = function(me) me:sync() end,
  on_request = { SAVE = function(me) me.is_saved = true end },
}

return scenario {
  nodes = 1, run = store {}, duration = "10ms", faults = { at("1ms", request(0, "SAVE")) },
}
