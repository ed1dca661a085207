-- Three times within a tick differ in a run. A step compares them in the same two fields, one pair
-- after the other, so these comparisons need not agree.
-- explore --set how=replaced | 1 | two PINGs arrive together
-- explore --set how=copied | 1 | two PINGs arrive together
-- explore --set how=moved | 1 | two PINGs arrive together
-- explore --set how=sent | 1 | two PINGs arrive together
local pair = { first = 0 * ms, second = 0 * ms }

local function count(me, p)
  me.results:add(p.first < p.second)
  local r = me.results
  me:check(#r < 3 or not (r[1] and r[2] and not r[3]), "two PINGs arrive together")
end

local compare = ({
  replaced = function(me, p)
    me.pair.first, me.pair.second = p.first, p.second
    count(me, me.pair)
  end,
  copied = function(me, p) me.pair = p count(me, me.pair) end,
  moved = function(me) count(me, me.pairs[1]) me.pairs:remove(1) end,
  sent = function(me, p) me:send(me.id, "PAIR", p) end,
})[param("how", "replaced")]

local judge = algorithm {
  name = "judge", messages = { PING = "ping", PAIR = pair },
  state = { times = list(3, 0 * ms), pair = pair, pairs = list(3, pair), results = list(3, false) },
  on_boot = function(me)
    for _ = 1, me.id * 3 do me:send(0, "PING") end
  end,
  on_message = {
    PING = function(me)
      me.times:add(me:clock())
      if #me.times < 3 then return end
      for i = 1, 3 do
        me.pairs:add { first = me.times[i], second = me.times[math.min(i + 1, 3)] }
      end
      for _, p in ipairs(me.pairs:sub(1)) do compare(me, p) end
    end,
    PAIR = count,
  },
}

return scenario {
  nodes = 2, run = judge {}, duration = "1s", links = { latency = uniform("1ms", "2ms") },
}
