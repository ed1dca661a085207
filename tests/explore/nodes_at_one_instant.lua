-- In rare runs, two nodes count at the same instant, with a message to themselves for each number.
-- explore --set reads=order | 1 | apart +violated
-- explore --set reads=states | 1 | apart +violated
-- explore --set reads=order --set boots=true | 1 | apart +violated
-- explore --set reads=states --set boots=true | 1 | apart +violated
-- explore --set reads=start --set boots=true | 1 | apart +violated
-- explore --set reads=up --set boots=true | 0 | apart +holds in all runs
local reads, boots = param("reads", "order"), param("boots", false)

local function count(me)
  me.n = me.n + 1
  me:indicate("COUNT")
  if me.n < 3 then me:send(me.id, "NEXT") end
end

local function begin(me) if me.id == 1 or me:random(200) == 1 then count(me) end end

local counter = algorithm {
  name = "counter", provides = "counter", requests = { GO = {} }, indications = { COUNT = {} },
  messages = { NEXT = "next" }, state = { n = 0 },
  on_boot = boots and begin or nil, on_request = { GO = begin }, on_message = { NEXT = count },
}

local is_wrong = {
  order = function(run)
    local all = run.COUNT
    return #all >= 3 and all[1].node == 0 and all[2].node == 1 and all[3].node == 0
  end,
  states = function(run) return run.nodes[0].n == 2 and run.nodes[1].n == 2 end,
  start = function(run) return #run.COUNT == 1 and run.nodes[0].n == run.nodes[1].n end,
  up = function(run) return not run.nodes[1].up end,
}

property("apart", "the nodes count one after the other", function(run)
  if is_wrong[reads](run) then return "they do not", run.COUNT[1] end
end, reads ~= "order" and { at = "COUNT" } or nil)

return scenario {
  nodes = 2, run = counter {}, duration = "1s",
  faults = not boots and { at("1ms", request(0, "GO"), request(1, "GO")) } or nil,
}
