-- Each message has its own handler in the component below, and a crash can follow each of them.
-- explore --faults "crash 1" | 0 | stay down$
-- explore --faults "crash 1" --set nodes=3 | 0 | stay down$
-- explore --faults "crash 1" --set forbidden=2 | 1 | crashes after it has sent 2 messages
-- explore --faults "crash 1" --set nodes=2 --set copies=101 | 3 | not all crashes
local nodes, copies, forbidden = param("nodes", 4), param("copies", 1), param("forbidden", 0)

local post = algorithm {
  name = "post", provides = "post", requests = { POST = { address = 0 } },
  messages = { NEWS = "news" }, state = { informed = false },
  on_request = { POST = function(me, m) me:send(m.address, "NEWS") end },
  on_message = { NEWS = function(me) me.informed = true end },
}
local reporter = algorithm {
  name = "reporter", provides = "reports", uses = { "post" }, requests = { REPORT = {} },
  on_request = {
    REPORT = function(me)
      for id = 1, nodes - 1 do
        for _ = 1, copies do me:request("post", "POST", { address = id }) end
      end
    end,
  },
}

if forbidden > 0 then
  property("other_count", "the news do not end at the forbidden node", function(run)
    local last, after = run.nodes[forbidden], run.nodes[forbidden + 1]
    if not run.nodes[0].up and last.up and after.up and last.informed and not after.informed then
      return "they do"
    end
  end)
end

return scenario {
  nodes = nodes, run = reporter { post = post {} }, duration = "1s",
  faults = { at("1ms", request(0, "REPORT")) },
}
