-- Chandy and Lamport's snapshot needs links that keep the order. These do not, so it shows a wrong
-- sum. With two nodes, or without SNAPSHOT, the property is false for other reasons.
local function record(me)
  if me.recorded then return end
  me.recorded, me.saved = true, me.balance
  me:broadcast("MARKER")
end

local bank = algorithm {
  name = "bank", provides = "snapshot",
  requests = { PAY = { to = nobody, amount = 0 }, SNAPSHOT = {} },
  indications = { RECORDED = { money = 0 } },
  messages = { MONEY = { amount = 0 }, MARKER = {} },
  state = { balance = 100, recorded = false, saved = 0, marked = per_node(false) },
  on_request = {
    PAY = function(me, m)
      me.balance = me.balance - m.amount
      me:send(m.to, "MONEY", { amount = m.amount })
    end,
    SNAPSHOT = record,
  },
  on_message = {
    MONEY = function(me, m)
      me.balance = me.balance + m.amount
      if me.recorded and not me.marked[m.from] then me.saved = me.saved + m.amount end
    end,
    MARKER = function(me, m)
      record(me)
      me.marked[m.from] = true
      if me.marked:count() == me.nodes - 1 then me:indicate("RECORDED", { money = me.saved }) end
    end,
  },
}

property("money", "the snapshot shows all the money", function(run)
  if #run.RECORDED < #run.nodes then return "the snapshot is not complete" end
  local sum = 0
  for _, r in ipairs(run.RECORDED) do sum = sum + r.money end
  if sum ~= 300 then return "it shows " .. sum .. " of 300" end
end)

return scenario {
  nodes = 3, run = bank {}, links = { latency = exponential("5ms") }, duration = "1s",
  faults = {
    at("9ms", request(1, "PAY", { to = 0, amount = 1 })),
    at("10ms", request(0, "SNAPSHOT")),
    at("11ms", request(0, "PAY", { to = 1, amount = 2 })),
    at("14ms", request(1, "PAY", { to = 2, amount = 4 })),
    at("16ms", request(2, "PAY", { to = 1, amount = 8 })),
  },
}
