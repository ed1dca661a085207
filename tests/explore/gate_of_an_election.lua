-- Only `fifo` of the links lets OPEN wait behind DATA, not an assumption of the algorithm.
-- If it does, no events are left, so a run confirms the violation.
-- explore | 0 | agreement_on_leader +holds
-- explore --set fifo=true | 1 | agreement_on_leader +violated
local gate = algorithm {
  name = "gate", provides = "election", promises = { "agreement_on_leader" }, assumes = { "fifo" },
  messages = { DATA = {}, OPEN = {} }, state = { is_open = false },
  on_boot = function(me)
    if me.id == 0 then return end
    me:indicate("LEADER", { leader = 1 })
    me:send(0, "DATA")
    me:send(0, "OPEN")
  end,
  on_request = { ELECT = function() end },
  accepts = { DATA = function(me) return me.is_open end },
  on_message = {
    OPEN = function(me) me.is_open = true end,
    DATA = function(me) me:indicate("LEADER", { leader = 1 }) end,
  },
}

return scenario {
  nodes = 2, run = gate {}, links = { fifo = param("fifo", false) }, duration = "1s",
}
