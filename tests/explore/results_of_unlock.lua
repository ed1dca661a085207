-- A process that only locks, unlocks and sleeps is recorded once. A search must refuse it if other
-- answers change what it does, and give the right reason.
-- explore | 2 | can depend on the results of p:unlock
-- explore --set case=loses | 2 | a process fails unless a call of p:unlock
-- explore --set case=stores | 0 | holds in all runs
-- explore --set case=tokens | 2 | a process uses the fencing token
-- explore --set case=constant | 2 | a process uses the fencing token that p:lock.. returns .line 25
-- explore --set case=returned | 2 | a process uses the fencing token
-- explore --set case=discards | 0 | holds in all runs
-- explore --set case=state | 2 | uses the time, random numbers, state
-- explore --set case=fails | 2 | this assertion fails as soon as the process reaches it
local function enter(p)
  local token = p:lock(0)
  p:sleep(exponential("3ms"))
  return p:unlock(0), token
end
local function lock(p) return p:lock(0) end
local case = param("case", "mixture")
local has_tokens = case == "constant" or case == "returned" or case == "discards"
local cases = {
  mixture = function(p) local first = enter(p) assert(first == enter(p)) end,
  loses = function(p) local first = enter(p) assert(first ~= enter(p)) end,
  stores = function(p) local first = enter(p) enter(p) p:note(tostring(first)) end,
  tokens = function(p) local _, first = enter(p) assert(select(2, enter(p)) > first) end,
  constant = function(p) assert(p:lock(0) ~= 77) p:unlock(0) end,
  returned = function(p) assert(lock(p) < 1 << 40) p:unlock(0) end,
  discards = function(p) lock(p) p:unlock(0) assert(lock(p), "no lock") p:unlock(0) end,
  state = function(p) enter(p) assert(state(p.node, "up")) end,
  fails = function(p) enter(p) assert(p.node == 0) end,
}

return scenario {
  nodes = 2,
  run = mutex.coordinator { lease = "20ms", request_timeout = "10ms", fencing = has_tokens },
  processes = { process(1, cases[case]) },
}
