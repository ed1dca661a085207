-- In rare runs, a lamp blinks for ever, and the function of the property fails while it is on.
-- explore | 3 | dark +not checked: its function fails where a run can stop: .*no such colour
-- explore --set blinks=once | 0 | dark +holds in all runs
local blinks = param("blinks", "always")

local lamp = algorithm {
  name = "lamp", state = { blinks = false, is_on = false },
  on_boot = function(me)
    me.blinks = me:random(200) == 1
    me:arm("switch", "1ms")
  end,
  on_timer = {
    switch = function(me)
      me.is_on = me.blinks and not me.is_on
      if blinks == "once" then me.blinks = false end
      me:arm("switch", "1ms")
    end,
  },
}

property("dark", "the lamp is off", function(run)
  if run.nodes[0].is_on then error("no such colour") end
end)

return scenario { nodes = 1, run = lamp {}, duration = "21ms" }
