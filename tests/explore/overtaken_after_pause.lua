-- After a pause, the search lets a timer overtake what has waited longer, and says so.
-- explore | 0 | none fails in any run
-- explore --faults 'pause 1 for 10ms' | 0 | events that have waited happen in any order
-- explore --faults 'pause 1' | 1 | expires; this overtakes HELLO from node 1$
-- explore --faults 'pause 1' | 1 | but .dasim run. keeps their order
-- explore --faults 'pause 1' --set request=true | 1 | this overtakes an action of the client$
-- explore --faults 'pause 1' --set timeout=2ms | 1 | of node 0 expires$
local timeout, has_request = param("timeout", "20ms"), param("request", false)
local function hear(me) me.heard = true end

local hello = algorithm {
  name = "hello", provides = "hello", requests = { GO = {} }, messages = { HELLO = "hello" },
  state = { heard = false },
  on_boot = function(me)
    if me.id == 0 then me:arm("t", timeout) elseif not has_request then me:send(0, "HELLO") end
  end,
  on_request = { GO = hear },
  on_message = { HELLO = hear },
  on_timer = { t = function(me) me:check(me.heard, "heard before the timeout") end },
}
return scenario {
  nodes = 2, run = hello {}, duration = "1s", links = { latency = "2ms" },
  faults = has_request and { at("2ms", request(0, "GO")) } or {},
}
