-- The second message can come 40 to 42 ms after the first one. A search must see this window, also
-- if the handler computes with a field, or leaves the comparison to another component.
-- explore --set way=cutoff | 1 | within the window
-- explore --set way=gap | 1 | within the window
-- explore --set way=in_place | 1 | within the window
-- explore --set way=list | 1 | within the window
-- explore --set way=request | 1 | within the window
local function check(me, gap) me:check(gap < 40 * ms or gap > 42 * ms, "within the window") end

local judge = algorithm {
  name = "judge", provides = "judging", requests = { JUDGE = { gap = 0 * ms } },
  on_request = { JUDGE = function(me, m) check(me, m.gap) end },
}

local ways = {
  cutoff = function(me)
    me.other = me:clock() - 40 * ms
    check(me, me.other - me.last + 40 * ms)
  end,
  gap = function(me) me.other = me:clock() - me.last check(me, me.other) end,
  in_place = function(me)
    me.last = me.last + 9 * ms
    check(me, me:clock() - me.last + 9 * ms)
  end,
  list = function(me) me.gaps:add(me:clock() - me.last) check(me, me.gaps:remove(1)) end,
  request = function(me) me:request("judging", "JUDGE", { gap = me:clock() - me.last }) end,
}
local measure = ways[param("way", "gap")]

local sender = algorithm {
  name = "sender", uses = { "judging" }, messages = { M = {} },
  state = { last = 0 * ms, other = 0 * ms, gaps = list(1, 0 * ms), seen = false },
  on_boot = function(me) if me.id == 0 then me:send(1, "M") me:send(1, "M") end end,
  on_message = {
    M = function(me)
      if me.seen then measure(me) end
      me.seen, me.last, me.other = true, me:clock(), 0 * ms
    end,
  },
}

return scenario {
  nodes = 2, run = sender { judging = judge {} }, duration = "1s",
  links = { latency = uniform("1ms", "300ms") },
}
