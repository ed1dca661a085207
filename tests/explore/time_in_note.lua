-- A time that a handler only prints changes nothing. One that it uses as a number can.
-- explore | 0 | every_request_granted +holds
-- explore --set stores=true | 2 | on a time of its clock
local stores = param("stores", false)

local lock = algorithm {
  name = "prints", provides = "mutex",
  messages = { ASK = "may I?", GRANT = "yes" },
  on_request = { ACQUIRE = function(me) me:send(0, "ASK") end, RELEASE = function() end },
  on_message = {
    ASK = function(me, m) me:send(m.from, "GRANT") end,
    GRANT = function(me)
      me:note("granted at " .. me:clock() / ms .. " ms on node " .. me.id + 0)
      if stores then
        local slot = me:clock() // ms
        me:note(slot .. " ms")
      end
      me:indicate("GRANTED")
    end,
  },
}

return scenario {
  nodes = 2, run = lock {}, workload = lock_clients { clients = { 1 }, entries = 1 },
}
