-- A client enters less than a tick before its lease expires, and the next one shortly after.
-- explore | 1 | mutual_exclusion +violated
-- explore --set hold=3ms | 1 | mutual_exclusion +violated
-- With a margin of exactly `hold`, the lock is right, but only because both comparisons are strict.
-- explore --set margin=10ms | 3 | compares times that are equal in the search
-- explore --set margin=10ms --set fixed=true | 0 | mutual_exclusion +holds in all runs
-- explore --set margin=11ms | 0 | mutual_exclusion +holds in all runs
local margin = param("margin", 0 * ms)
local lock = algorithm {
  name = "lease_lock", provides = "mutex", promises = { "mutual_exclusion" },
  messages = { ASK = "may I?", GRANT = { "yours until {till}", till = 0 * ms }, NO = "busy" },
  state = { given = false, till = 0 * ms },
  on_request = { ACQUIRE = function(me) me:send(0, "ASK") end, RELEASE = function(me) end },
  on_message = {
    ASK = function(me, m)
      if not me.given or me:clock() > me.till then
        me.given, me.till = true, me:clock() + 20 * ms
        me:send(m.from, "GRANT", { till = me.till })
      else me:send(m.from, "NO") end
    end,
    GRANT = function(me, m)
      if me:clock() + margin < m.till then me:indicate("GRANTED") else me:arm("retry", "10ms") end
    end,
    NO = function(me) me:arm("retry", "10ms") end,
  },
  on_timer = { retry = function(me) me:send(0, "ASK") end },
}
return scenario {
  nodes = 3, run = lock {},
  links = { latency = param("fixed", false) and "10ms" or exponential("5ms") },
  workload = lock_clients { clients = { 1, 2 }, hold = param("hold", "10ms"), entries = 1 },
  expect = { every_request_granted = "any" },
}
