-- A search finds a sync that is missing or late, and says what it assumes about disks.
-- explore --faults 'restart 1' | 1 | node 1 crashes.*; it loses what it has written
-- explore --faults 'restart 1' --set sync=late | 1 | after it has sent 1 message; it loses
-- explore --faults 'restart 1' --set sync=early | 0 | a handler crashes only where it sends
-- explore --faults 'restart 1' --set sync=never | 0 | loses no stable storage before its first sync
-- explore --faults 'crash 1' | 0 | a crash loses all unsynced writes or none
local sync = param("sync", "boot")

local store = algorithm {
  name = "store", provides = "storage", requests = { ASK = {} }, indications = { FIRST = {} },
  messages = { SAVE = "save it", NEW = "it was not saved before" }, stable = { is_saved = false },
  on_boot = function(me) if sync ~= "never" then me:sync() end end,
  on_request = { ASK = function(me) me:send(1, "SAVE") end },
  on_message = {
    SAVE = function(me, m)
      if me.is_saved then return end
      me.is_saved = true
      if sync == "early" then me:sync() end
      me:send(m.from, "NEW")
      if sync == "late" then me:sync() end
    end,
    NEW = function(me) me:indicate("FIRST") end,
  },
}

property("saved_once", "only one request is the first", function(run)
  if #run.FIRST > 1 then return "two were" end
end)

return scenario {
  nodes = 2, run = store {}, duration = "100ms",
  faults = { at("1ms", request(0, "ASK")), at("5ms", request(0, "ASK")) },
}
