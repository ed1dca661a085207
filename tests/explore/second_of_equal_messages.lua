-- The counterexample loses the second A, and keeps the order of the link.
-- explore --faults "loss 1" | 1 | violated
-- written | drop("A", nth(2)
local function log(me, digit)
  me.log = me.log * 10 + digit
  me:check(me.log ~= 1223)
end

local a = algorithm {
  name = "a",
  messages = { A = {}, B = {}, OWN = {} },
  state = { log = 0 },
  on_boot = function(me)
    me:arm("idle", "1ms")
    for _, name in ipairs(me.id == 0 and { "A", "B", "A", "B" } or {}) do me:send(1, name) end
  end,
  on_timer = { idle = function() end },
  on_message = {
    A = function(me) log(me, 1) me:send(1, "OWN") end,
    B = function(me) log(me, 2) end,
    OWN = function(me) log(me, 3) end,
  },
}

return scenario { nodes = 2, run = a {}, duration = "1s", links = { fifo = true } }
