-- In rare runs, a lamp blinks for ever: with a timer, or with each entry of a client.
-- explore | 3 | dark +not checked: it can be true and false in turn
-- explore --untimed | 3 | dark +not checked: it can be true and false in turn
-- explore --set blinks=once | 0 | dark +holds in all runs
-- explore --set blinks=entries | 3 | dark +not checked: it can be true and false in turn
-- explore --set blinks=inside | 0 | dark +holds in all runs
local blinks = param("blinks", "always")
local has_client = blinks == "entries" or blinks == "inside"

local function switch(me) me.is_on = me.blinks and not me.is_on end

local lamp = algorithm {
  name = "lamp", provides = "mutex", state = { blinks = false, is_on = false },
  on_boot = function(me)
    me.blinks = me:random(200) == 1
    if not has_client then me:arm("switch", "1ms") end
  end,
  on_request = {
    ACQUIRE = function(me) switch(me) me:indicate("GRANTED") end,
    RELEASE = function(me) if blinks == "inside" then switch(me) end end,
  },
  on_timer = {
    switch = function(me)
      switch(me)
      if blinks == "once" then me.blinks = false end
      me:arm("switch", "1ms")
    end,
  },
}

property("dark", "the lamp is off", function(run)
  return run.nodes[0].is_on and "it is on" or nil
end)

return scenario {
  nodes = 1, run = lamp {}, duration = "21ms",
  workload = has_client and lock_clients { think = exponential("1ms"), hold = "1ms" } or nil,
}
