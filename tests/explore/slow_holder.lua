-- A search gives each client its own times: only the slow holder outlasts the timer.
-- explore | 1 | hold 1.00 ms \(node 1: think 0, hold 9.00 ms\)
-- repeated | held too long
-- explore --set hold=2ms | 0 | complete
local a = algorithm { name = "a", provides = "mutex",
  on_request = {
    ACQUIRE = function(me, m) me:arm("limit", 5 * ms) me:indicate("GRANTED", m) end,
    RELEASE = function(me) me:disarm("limit") end },
  on_timer = { limit = function(me) me:check(false, "held too long") end } }
return scenario { nodes = 2, run = a {}, expect = { mutual_exclusion = "any" },
  workload = lock_clients { entries = 1, hold = "1ms",
                            except = { [1] = { hold = param("hold", "9ms") } } } }
