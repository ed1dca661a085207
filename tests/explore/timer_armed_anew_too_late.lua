-- A slow timer arms a fast one anew. Only a search without times lets it do so before each expiry.
-- explore --untimed | 3 | ^This proves nothing: these steps arm a timer anew
-- explore | 0 | expires +holds in all runs
local a = algorithm {
  name = "a", provides = "timers", state = { has_expired = false },
  on_boot = function(me) me:arm("slow", "5ms") end,
  on_timer = {
    slow = function(me) me:arm("slow", "5ms") me:arm("fast", "1ms") end,
    fast = function(me) me.has_expired = true end,
  },
}
property("expires", "the fast timer expires in the end", function(run)
  if not run.nodes[0].has_expired then return "it has not" end
end, { liveness = true })
return scenario { nodes = 1, run = a {}, duration = "20ms" }
