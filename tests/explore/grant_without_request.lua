-- A node that releases sends a REPLY that no node has requested. Each REPLY is a grant.
-- explore | 1 | receives REPLY from node 0; node 1 is granted the lock without a request
-- explore --set twice=true | 1 | node 0 is granted the lock that it already has
local twice = param("twice", false)

local careless = algorithm {
  name = "careless", provides = "mutex", promises = { "mutual_exclusion" },
  messages = { REQUEST = "may I enter?", REPLY = "yes" },
  on_request = {
    ACQUIRE = function(me) me:send(1, "REQUEST") end,
    RELEASE = function(me) me:send(1, "REPLY") end,
  },
  on_message = {
    REQUEST = function(me, m)
      me:send(m.from, "REPLY")
      if twice then me:send(m.from, "REPLY") end
    end,
    REPLY = function(me) me:indicate("GRANTED") end,
  },
}

return scenario {
  nodes = 2, run = careless {}, workload = lock_clients { clients = { 0 }, entries = 2 },
}
