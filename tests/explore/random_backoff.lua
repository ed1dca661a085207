-- Two nodes that ask at the same time both give up, and wait for a random time. Only equal times
-- let them collide for ever, and the search tries only the shortest one.
-- explore | 3 | ^This proves nothing: the search does not know whether these steps
-- explore --set longest=100s | 3 | ^This proves nothing: the search does not know whether these
local longest = param("longest", "10ms")
local function ask(me) me.asks = true me:send(1 - me.id, "ASK") end
local lock = algorithm { name = "backoff", provides = "mutex",
  promises = { "mutual_exclusion", "every_request_granted" },
  messages = { ASK = "", YES = "", NO = "" }, state = { asks = false },
  on_request = { ACQUIRE = ask, RELEASE = function(me) me.asks = false end },
  on_message = {
    ASK = function(me, m) me:send(m.from, me.asks and "NO" or "YES") end,
    NO = function(me) me.asks = false me:arm("retry", uniform("2ms", longest)) end,
    YES = function(me) me:indicate("GRANTED") end },
  on_timer = { retry = ask } }
return scenario { nodes = 2, run = lock {}, links = { latency = "1ms" },
  workload = lock_clients { think = "1ms", hold = "1ms", entries = 1 } }
