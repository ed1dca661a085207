-- Each message has its own handler in the component below, so no crash can follow the second one.
-- explore --faults "crash 1" | 0 | some crashes between two messages of one step are left out
-- explore --faults "crash 1" --set nodes=3 | 0 | stay down$
local nodes = param("nodes", 4)

local post = algorithm {
  name = "post", provides = "post", requests = { POST = { address = 0 } },
  messages = { NEWS = "news" },
  on_request = { POST = function(me, m) me:send(m.address, "NEWS") end },
  on_message = { NEWS = function() end },
}
local reporter = algorithm {
  name = "reporter", provides = "reports", uses = { "post" }, requests = { REPORT = {} },
  on_request = {
    REPORT = function(me)
      for id = 1, nodes - 1 do me:request("post", "POST", { address = id }) end
    end,
  },
}

return scenario {
  nodes = nodes, run = reporter { post = post {} }, duration = "1s",
  faults = { at("1ms", request(0, "REPORT")) },
}
