-- A timer of 0 does not stop time if another draw, or a message that is due, ends its repetition.
-- explore | 0 | one_leader_per_term +holds in all runs
-- explore --set draws=false | 0 | one_leader_per_term +holds in all runs
local draws = param("draws", true)
local poller = algorithm {
  name = "poller", provides = "election", promises = { "one_leader_per_term" },
  messages = { BEAT = {} }, state = { ready = false },
  on_boot = function(me)
    if me.id == 1 then me:send(0, "BEAT") else me:arm("check", draws and "1ms" or "5ms") end
  end,
  on_request = { ELECT = function() end },
  on_message = { BEAT = function(me) me.ready = true end },
  on_timer = { check = function(me)
    if me.ready then
      me:indicate("LEADER", { leader = 1 })
    else
      me:arm("check", (draws and me:random(3) - 1 or 0) * ms)
    end
  end },
}

return scenario { nodes = 2, run = poller {}, links = { latency = "5ms" }, duration = "1s" }
