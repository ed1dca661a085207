-- The memory is enough for all states, but not for the steps between them, which show that node 0
-- can stay busy for ever. Random runs do not show it.
-- explore --memory 2MB | 3 | is_idle +inconclusive: holds in all runs that end
-- explore --memory 2MB | 3 | no time or memory was left
-- Without that property, runs that never end do not matter.
-- explore --memory 2MB --set idle=false | 0 | no time or memory was left
local circle = algorithm {
  name = "circle", provides = "work", state = { is_busy = false }, messages = { BALL = { n = 0 } },
  on_boot = function(me) me:broadcast("BALL") end,
  on_message = { BALL = function(me, m)
    if me.id == 0 and me:random(2) == 1 then me.is_busy = true end
    me:send(m.from, "BALL", { n = (m.n + 1) % 4 })
  end },
}

if param("idle", true) then
  property("is_idle", "node 0 is idle in the end", function(run)
    if run.nodes[0].is_busy then return "it is busy" end
  end)
end

return scenario { nodes = 3, run = circle {}, duration = "10ms" }
