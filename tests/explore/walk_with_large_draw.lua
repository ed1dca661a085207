-- The token stops with probability 1, but with none of the four values that the search tries.
-- explore | 3 | stops +inconclusive
-- explore --set rare=true | 3 | stops +inconclusive
-- A large draw before the cycle does not matter.
-- explore --set stops=false | 1 | stops +violated
local rare, stops = param("rare", false), param("stops", true)
local walk = algorithm { name = "walk", provides = "walk", requests = { GO = {} },
  messages = { TOKEN = "" }, state = { done = false },
  on_request = { GO = function(me) me:random(1000000) me:send(1, "TOKEN") end },
  on_message = { TOKEN = function(me)
    me.done = stops and me:random(1000000) % (rare and 1000000 or 10) == 3
    if not me.done then me:send(1 - me.id, "TOKEN") end
  end } }
property("stops", "the token stops", function(run)
  if not (run.nodes[0].done or run.nodes[1].done) then return "it still moves" end
end, { liveness = true })
return scenario { nodes = 2, run = walk {}, links = { latency = "1ms" }, duration = "1s",
  faults = { at("1ms", request(0, "GO")) } }
