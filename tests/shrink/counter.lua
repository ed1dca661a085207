-- A client reads the counter and then writes it, so concurrent additions are lost.
local atomic = param("atomic", false) -- the repair
local rare = param("rare", false)     -- additions overlap only if messages are slow
local fixed = param("fixed", true)    -- the property expects a fixed number

local counter = algorithm {
  name = "counter", provides = "counter", state = { n = 0 },
  requests = { ADD = { value = 0 } }, indications = { ADD_OK = {} }, answers = { ADD = "ADD_OK" },
  messages = { GET = "get", VALUE = { "value", n = 0 }, SET = { "set", n = 0 }, ACK = "ack" },
  on_request = { ADD = function(me) me:send(0, "GET") end },
  on_message = {
    GET = function(me, m) me:send(m.from, "VALUE", { n = me.n }) end,
    VALUE = function(me, m) me:send(0, "SET", { n = m.n + 1 }) end,
    SET = function(me, m) me.n = atomic and me.n + 1 or m.n me:send(m.from, "ACK") end,
    ACK = function(me) me:indicate("ADD_OK") end,
  },
}

property("total", "all additions are counted", function(run)
  local n = run.nodes[0].n
  if n ~= (fixed and 30 or #run.ADD_OK) then return "the counter is " .. n end
end)

return scenario {
  nodes = 3, run = counter {}, links = { latency = uniform("1ms", "30ms") },
  workload = request_clients { requests = 10,
    think = rare and exponential("900ms") or exponential("10ms") },
}
