-- A handler draws several numbers, and the scenario has a seed of its own.
-- explore --set wanted=1 | 1 | assertions +violated
-- explore --set wanted=2 | 1 | assertions +violated
-- explore --set sides=20 --set draws=2 --set wanted=19 | 1 | node 1 receives HIT
-- explore --set sides=100 --set draws=5 --set wanted=0 --memory 10MB | 3 | limit of --memory
local sides, draws, wanted = param("sides", 2), param("draws", 1), param("wanted", 1)

local dice = algorithm {
  name = "dice", messages = { HIT = "hit" }, state = { results = list(5, 0) },
  on_boot = function(me)
    for _ = 1, draws do me.results:add(me:random(sides)) end
    if me.id == 0 and me.results[1] == wanted then me:send(1, "HIT") end
  end,
  on_message = { HIT = function(me) me:check(false, "there is no hit") end },
}

return scenario { nodes = 2, run = dice {}, duration = "1s", seed = 4 }
