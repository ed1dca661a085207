-- The timer expires in each round, so only the same draws for ever let the client wait.
-- explore --untimed | 3 | ^This proves nothing: these steps repeat only as long as the algorithm
-- explore --timed | 3 | ^This proves nothing: these steps repeat only as long as the algorithm
local function try(me)
  if me:random(2) == 2 then me:indicate("GRANTED") else me:arm("again", "10ms") end
end
local coin = algorithm {
  name = "coin", provides = "mutex", promises = { "every_request_granted" },
  on_request = { ACQUIRE = try, RELEASE = function() end },
  on_timer = { again = try },
}
return scenario {
  nodes = 2, run = coin {}, workload = lock_clients { clients = { 1 }, entries = 1, hold = "2ms" },
}
