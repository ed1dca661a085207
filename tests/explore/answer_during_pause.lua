-- A coordinator that resumes handles a vote before its timeout, because the vote has arrived first.
-- explore --faults 'pause 1' | 1 | agreement +violated
local function decide(me, commit)
  if me.done then return false end
  me.done = true
  me:indicate("DECIDED", { commit = commit })
  return true
end

local a = algorithm {
  name = "tpc", provides = "commit", promises = { "agreement" },
  requests = { BEGIN = {} }, indications = { DECIDED = { commit = false } },
  messages = { PREPARE = "prepare", YES = "yes", COMMIT = "commit" }, state = { done = false },
  on_request = { BEGIN = function(me) me:send(1, "PREPARE") me:arm("give_up", "5ms") end },
  on_message = {
    PREPARE = function(me) me:send(0, "YES") me:arm("give_up", "10ms") end,
    YES = function(me) if decide(me, true) then me:send(1, "COMMIT") end end,
    COMMIT = function(me) decide(me, true) end,
  },
  on_timer = { give_up = function(me) decide(me, false) end },
}
return scenario {
  nodes = 2, run = a {}, duration = "1s", links = { latency = "1ms" },
  faults = { at("1ms", request(0, "BEGIN")) },
}
