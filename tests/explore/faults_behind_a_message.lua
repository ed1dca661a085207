-- On a FIFO link, a message can fail although it cannot arrive yet: behind another one of the same
-- instant, or because the node never accepts it. Without `fifo`, a held message blocks no other.
-- explore | 0 | none fails in any run
-- explore --faults "loss 1" | 1 | violated
-- explore --set case=copy | 0 | none fails in any run
-- explore --set case=copy --faults "duplicate 1" | 1 | violated
-- explore --set case=held | 0 | none fails in any run
-- explore --set case=held --faults "loss 1" | 1 | violated
-- explore --set case=base | 1 | violated
local case = param("case", "gap")
local holds = case == "held" or case == "base"

local a = algorithm {
  name = "a",
  messages = { M = { v = 0 }, OWN = {} },
  state = { busy = 0, last = 0 },
  accepts = holds and { M = function(me, m) return m.v > 1 end } or nil,
  on_boot = function(me)
    if me.id == 1 then me:arm("send", "1ms") end
  end,
  on_timer = {
    send = function(me)
      for v = 1, 3 do me:send(0, "M", { v = v }) end
    end,
  },
  on_message = {
    M = function(me, m)
      local is_odd = m.v == (case == "copy" and 2 or 3) and me.last == (case == "copy" and 2 or 1)
      me:check(not holds and not (is_odd and me.busy == me.last))
      me.last, me.busy = m.v, me.busy + 1
      me:send(0, "OWN")
    end,
    OWN = function(me) me.busy = 0 end,
  },
}

return scenario {
  nodes = 2,
  run = a {},
  duration = "1s",
  links = case == "base" and { latency = "1ms", base = uniform("0ms", "2ms") } or { fifo = true },
}
