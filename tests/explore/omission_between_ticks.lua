-- Only the search with ties reaches this branch. What it leaves out counts for the result.
-- explore | 3 | not all random numbers were tried, but they matter
-- explore --set form=count --bound count=3 | 0 | holds in all runs within the bound
local form = param("form", "draw")
local ping = algorithm {
  name = "ping", requests = { GO = {} }, messages = { PING = "ping", PONG = "pong" },
  state = { count = 0, sent = 0 * ms },
  on_request = { GO = function(me) me.sent = me:clock() me:send(1, "PING") end },
  on_message = {
    PING = function(me) me:send(0, "PONG") end,
    PONG = function(me)
      local age = me:clock() - me.sent
      if age > 3 * ms and age < 4 * ms and (form == "count" or me:random(300) == 300) then
        me.count = form == "count" and 9 or 1
      end
    end,
  },
}
property("not_one", "the count is never 1", function(run)
  if run.nodes[0].count == 1 then return "it is" end
end, { at = "any" })
return scenario { nodes = 2, run = ping {}, duration = "1s",
  links = { latency = uniform("1ms", "3ms") }, faults = { at("1ms", request(0, "GO")) } }
