-- A reader receives a grant after its restart, or a copy of it after its release. It still reads.
-- explore --faults "restart 1 of 1" | 0 | mutual_exclusion +holds in all runs
-- explore --faults "duplicate 1" | 0 | mutual_exclusion +holds in all runs
-- explore --faults "duplicate 1" --set writes=true | 1 | mutual_exclusion +violated
local writes = param("writes", false)

-- Node 0 enters at any time. Node 1 asks once, and enters for each GRANT.
local function acquire(me)
  if me.id == 0 then me:indicate("GRANTED") return end
  if not me.has_asked then me:send(0, "ASK") end
  me.has_asked = true
end
local lock = algorithm {
  name = "lock", provides = "mutex", assumes = { "shares" },
  messages = { ASK = "may I?", GRANT = "yes" },
  state = { holds = false }, stable = { has_asked = false },
  on_request = { ACQUIRE = acquire, ACQUIRE_SHARED = acquire,
                 RELEASE = function(me) me.holds = false end },
  on_message = {
    ASK = function(me) me:send(1, "GRANT") end,
    GRANT = function(me)
      if not me.holds then me:indicate("GRANTED") end
      me.holds = true
    end,
  },
}
return scenario { nodes = 2, run = lock {}, expect = { every_request_granted = "any" },
  workload = lock_clients { entries = 1, shared = writes and "50%" or "100%" } }
