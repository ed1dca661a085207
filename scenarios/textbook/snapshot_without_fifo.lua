-- Does a snapshot see all the money, although some of it is in flight?
--
-- Three accounts begin with 100 each. A node records its balance and sends a MARKER on each
-- channel; what it then receives before the MARKER of a channel was in flight. This needs channels
-- that keep the order of messages: with `fifo = false`, the MARKER overtakes the money. Chandy and
-- Lamport, 1985.
local fifo = param("fifo", false, "messages between two nodes arrive in the order of sending")
local nodes = param("nodes", 3)
assert(nodes >= 3, "nodes must be at least 3")

local function record(me)
  if me.recorded then return end
  me.recorded, me.balance_then = true, me.balance
  me:broadcast("MARKER")
end

local bank = algorithm {
  name = "chandy_lamport", provides = "snapshot",
  requests = { PAY = { to = nobody, amount = 0 }, SNAPSHOT = {} },
  indications = { RECORDED = { balance = 0, in_channels = 0 } },
  messages = { MONEY = { "{amount} for you", amount = 0 }, MARKER = "I have recorded my balance" },
  state = {
    balance = 100, recorded = false, balance_then = 0, in_channels = 0, marked = per_node(false),
  },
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
      if me.recorded and not me.marked[m.from] then me.in_channels = me.in_channels + m.amount end
    end,
    MARKER = function(me, m)
      if me.marked[m.from] then return end
      record(me)
      me.marked[m.from] = true
      if me.marked:count() == me.nodes - 1 then
        me:indicate("RECORDED", { balance = me.balance_then, in_channels = me.in_channels })
      end
    end,
  },
}

property("money_is_conserved", "the snapshot shows all the money", function(run)
  if #run.RECORDED < nodes then
    return "the snapshot is complete on only " .. #run.RECORDED .. " of " .. nodes .. " nodes"
  end
  local sum = 0
  for _, r in ipairs(run.RECORDED) do sum = sum + r.balance + r.in_channels end
  if sum ~= 100 * nodes then return "it shows " .. sum .. " of " .. 100 * nodes end
end)

local verdict = fifo and "holds" or "violated"

return scenario {
  nodes = nodes, duration = "20s", run = bank {}, links = { latency = "1s", fifo = fifo },
  faults = {
    at(0, request(0, "PAY", { to = 1, amount = 10 })), delay("MONEY", nth(1), "4s"),
    at("500ms", request(2, "SNAPSHOT")),
  },
  expect = { money_is_conserved = verdict, consistent_cut = verdict },
}
