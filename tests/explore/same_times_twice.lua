-- A step compares the same two times twice, so both results agree, also between two ticks.
-- explore --set how=again | 0 | assertions +none fails in any run
-- explore --set how=reversed | 0 | assertions +none fails in any run
-- explore --set how=three_ways | 0 | assertions +none fails in any run
-- explore --set how=copied | 0 | assertions +none fails in any run
-- explore --set how=listed | 0 | assertions +none fails in any run
-- explore --set how=in_any | 0 | assertions +none fails in any run
-- explore --set how=often | 0 | assertions +none fails in any run
local how = param("how", "again")
local agrees = {
  again = function(me, m) return (me:clock() < m.till) == (me:clock() < m.till) end,
  reversed = function(me, m) return (me:clock() < m.till) ~= (m.till - me:clock() <= 0) end,
  three_ways = function(me, m)
    local now = me:clock()
    return (now <= m.till) == (now < m.till or now == m.till)
  end,
  copied = function(me, m)
    me.till = m.till + 1 * ms
    return (me:clock() < m.till) == (me:clock() + 1 * ms < me.till)
  end,
  listed = function(me, m)
    me.leases:add { till = me:clock() }
    me.leases:add(m)
    me.leases:remove(1)
    return (me:clock() < m.till) == (me:clock() < me.leases:remove(1).till)
  end,
  in_any = function(me, m)
    me.till, me.is_new = m.till, true
    me.is_valid = me:clock() < m.till
    return true
  end,
  often = function(me, m)
    local count = 0
    for _ = 1, 20 do count = count + (me:clock() < m.till and 1 or 0) end
    return count % 20 == 0
  end,
}
local test = agrees[how]

local holder = algorithm {
  name = "holder", messages = { GRANT = { till = 0 * ms } },
  state = { till = 0 * ms, is_new = false, is_valid = false, leases = list(2, { till = 0 * ms }) },
  on_boot = function(me)
    if me.id == 0 then me:send(1, "GRANT", { till = me:clock() + 2 * ms }) end
  end,
  on_message = { GRANT = function(me, m) me:check(test(me, m), "the results agree") end },
  on_any = function(me)
    if me.is_new then me:check(me.is_valid == (me:clock() < me.till), "on_any agrees") end
    me.is_new = false
  end,
}

return scenario {
  nodes = 2, run = holder {}, duration = "1s", links = { latency = uniform("1ms", "4ms") },
}
