-- Five servers grant a lock by majority, each for 100 s. What does one clock that jumps do?
--
-- Client 5 holds the lock from 2 s to 100 s. The clock of server 2 jumps forward, so its lease ends
-- too early, and a majority grants the lock to client 6. Only a jump of at most 2 s, the time of
-- two messages, is always harmless; 89 s just happens to be too little when client 6 asks at 10 s.
-- Kleppmann, "How to do distributed locking", 2016.
local jump = param("jump", "90s", "how far the clock of server 2 jumps at 5 s")
local lease = 100 * s

local redlock = algorithm {
  name = "redlock", provides = "lease",
  requests = { LOCK = {} }, indications = { HOLDS = { since = 0 * s, ends = 0 * s } },
  messages = { ASK = "may I have the lock?", YES = "yes", NO = "no" },
  state = {
    owner = nobody, expires = 0 * s, asked = 0 * s, granted = per_node(false), holds = false,
  },
  on_request = { LOCK = function(me)
    me.asked, me.granted, me.holds = me:clock(), {}, false
    me:send({ 0, 1, 2, 3, 4 }, "ASK")
  end },
  on_message = {
    ASK = function(me, m)
      if me.owner ~= nobody and me:clock() < me.expires then me:send(m.from, "NO") return end
      me.owner, me.expires = m.from, me:clock() + lease
      me:send(m.from, "YES")
    end,
    YES = function(me, m)
      me.granted[m.from] = true
      if me.granted:count() < 3 or me.holds or me:clock() >= me.asked + lease then return end
      me.holds = true
      me:arm("lease", me.asked + lease - me:clock())
      me:indicate("HOLDS", { since = me:clock(), ends = me.asked + lease })
    end,
    NO = function() end,
  },
  on_timer = { lease = function(me) me.holds = false end },
}

-- `since` and `ends` are local times, so those of two clients cannot be compared.
property("one_holder", "never do two clients hold the lock", function(run)
  local holders = {}
  for id, node in pairs(run.nodes) do
    if node.holds then holders[#holders + 1] = id end
  end
  if #holders > 1 then
    return "clients " .. holders[1] .. " and " .. holders[2] ..
      " both hold the lock at the same time", run.HOLDS[#run.HOLDS]
  end
end, { at = "HOLDS" })

return scenario {
  nodes = 7, duration = "20s", settle = "1ns", run = redlock {}, links = { latency = "1s" },
  faults = {
    at(0, cut(5, 3), cut(5, 4), request(5, "LOCK")), at("5s", step_clock(2, jump)),
    at("10s", request(6, "LOCK")),
  },
  expect = { one_holder = 0 * s + jump >= 90 * s and "violated" or "holds" },
}
