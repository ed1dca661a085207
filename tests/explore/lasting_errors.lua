-- A server repeats a call that fails. Only some errors mean that it can succeed later.
-- explore --set call=lock | 3 | failed with EDEADLK
-- explore --set call=unlock | 3 | servers can end up in a deadlock
-- explore --set call=wait | 3 | servers can end up in a deadlock
-- explore --set call=attach | 0 | every_process_ends +holds
local call = param("call", "lock")

return scenario {
  nodes = 1, run = channel.shared_memory {},
  processes = {
    process(0, function(p)
      p:serve()
      local m, monitor = p:mutex("m", { type = "errorcheck" }), p:monitor("monitor")
      local d = p:attach("d", "rw")
      while true do
        if call == "lock" then p:lock(m) end
        if call == "unlock" then p:unlock(m) end
        if call == "wait" and p:read(d, 0) == 0 then p:wait(monitor, "c") end
        if call == "attach" then p:attach("later", "rw", { create = false }) end
        p:sleep("1ms")
      end
    end),
  },
}
