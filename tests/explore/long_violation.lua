-- The steps of a long violation are listed in linear time; otherwise this takes many minutes.
-- They do not fit into a scenario file, so
-- only a random run confirms the violation.
-- explore | 1 | ^ *60000  node 0 receives PING k=60000 from node 1
-- explore --set last=6000 | 1 | ^But .*--seed 1.* fails\.$
-- explore --set last=6000 --set rare=true | 3 | too many for a scenario file
local last, rare = param("last", 60000), param("rare", false)
local ping = algorithm {
  name = "ping",
  messages = { PING = { k = 0 }, FIRST = {}, SECOND = {} },
  state = { has_first = false },
  on_boot = function(me)
    if me.id == 0 then me:send(1, "PING", { k = 1 }) end
  end,
  on_message = {
    PING = function(me, m)
      if m.k < last then return me:send(m.from, "PING", { k = m.k + 1 }) end
      assert(rare, "too far")
      me:send(m.from, "FIRST")
      me:send(m.from, "SECOND")
    end,
    FIRST = function(me) me.has_first = true end,
    SECOND = function(me) assert(me.has_first, "overtaken") end,
  },
}

return scenario { nodes = 2, run = ping {}, duration = "1000s" }
