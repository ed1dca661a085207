-- A client repeats a request because no answer has come. Is the request carried out twice?
--
-- Yes, if only the answer was lost: the client wanted to add 1, but the total is 2. With
-- `numbered = true`, the server remembers the number of the last request of each client, and only
-- repeats its answer. Birrell and Nelson, "Implementing remote procedure calls", 1984.
local numbered = param("numbered", false, "the server recognises repeated requests")

local counter = algorithm {
  name = "counter", provides = "counter",
  requests = { ADD = { amount = 0, number = 0 } }, indications = { ADDED = { total = 0 } },
  answers = { ADD = "ADDED" },
  messages = {
    CALL = { "add {amount}", amount = 0, number = 0 }, TOTAL = { "{total}", total = 0 },
  },
  stable = { total = 0, last = per_node(0), answer = per_node(0) },
  on_request = { ADD = function(me, m)
    me:send(0, "CALL", { amount = m.amount, number = m.number })
  end },
  on_message = {
    CALL = function(me, m)
      if not numbered or m.number > me.last[m.from] then
        me.total, me.last[m.from] = me.total + m.amount, m.number
        me.answer[m.from] = me.total
      end
      me:send(m.from, "TOTAL", { total = me.answer[m.from] })
    end,
    TOTAL = function(me, m) me:indicate("ADDED", { total = m.total }) end,
  },
}

property("added_once", "each addition is carried out at most once", function(run)
  local requested, sum = {}, 0
  for _, e in ipairs(run.history) do
    if e.name == "ADD" then
      local addition = e.node .. ":" .. e.number
      if not requested[addition] then requested[addition], sum = true, sum + e.amount end
    elseif e.total > sum then
      return "the total is " .. e.total .. " instead of " .. sum, e
    end
  end
end)

return scenario {
  nodes = 2, run = counter {}, links = { latency = "1s" }, preempt = false,
  faults = { drop("TOTAL", nth(1)) },
  processes = { process(1, function(p)
    local answer
    repeat
      answer = p:ask("ADD", { amount = 1, number = 1 }, { timeout = "3s" })
    until answer
    p:note("the total is " .. answer.total)
  end) },
  expect = { added_once = numbered and "holds" or "violated" },
}
