-- A node must check its lease before it indicates GRANTED. LOST in the same handler is too late.
-- explore | 1 | is granted the lock for an instant
-- explore --set checks_first=true | 0 | mutual_exclusion +holds in all runs
local checks_first = param("checks_first", false)

local lease = algorithm {
  name = "lease", provides = "mutex", promises = { "mutual_exclusion" },
  messages = { ASK = "ask", GRANT = { "yours", ends = 0 * ms } },
  state = { busy = false, queue = list(4, nobody) },
  on_request = {
    ACQUIRE = function(me) me:send(0, "ASK") end,
    RELEASE = function(me) me:disarm("mine") end,
  },
  on_message = {
    ASK = function(me, m) me.queue:add(m.from) end,
    GRANT = function(me, m)
      local is_late = me:clock() >= m.ends
      if is_late and checks_first then return end
      me:indicate("GRANTED")
      if is_late then me:indicate("LOST") else me:arm("mine", m.ends - me:clock()) end
    end,
  },
  on_timer = {
    mine = function(me) me:indicate("LOST") end,
    free = function(me) me.busy = false end,
  },
  on_any = function(me)
    if me.busy or #me.queue == 0 then return end
    me.busy = true
    me:arm("free", "8ms")
    me:send(me.queue:remove(1), "GRANT", { ends = me:clock() + 6 * ms })
  end,
}

return scenario {
  nodes = 3, run = lease {}, links = { latency = exponential("2ms") },
  workload = lock_clients { clients = { 1, 2 }, hold = "2ms", entries = 1 },
  expect = { every_request_granted = "any" },
}
