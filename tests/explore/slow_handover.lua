-- Does a message that is in flight after the last step keep the latency of its link?
-- explore | 1 | logged +violated
-- repeated | one +holds
local a = algorithm {
  name = "handover", provides = "lead", requests = { GO = {} }, messages = { TAKE = "you lead" },
  state = { leads = false, sent = false },
  on_boot = function(me) me.leads = me.id == 0 end,
  on_request = { GO = function(me) me:send(1, "TAKE") me.sent = true me:arm("down", "2ms") end },
  on_timer = { down = function(me) me.leads = false end },
  on_message = { TAKE = function(me) me.leads = true end },
}
property("logged", "a handover is logged", function(run)
  if run.nodes[0].sent then return "it is not" end
end, { at = "any" })
property("one", "there is at most one leader", function(run)
  if run.nodes[0].leads and run.nodes[1].leads then return "there are two" end
end, { at = "any" })
return scenario {
  nodes = 2, run = a {}, links = { latency = "5ms" }, duration = "1s",
  faults = { at("1ms", request(0, "GO")) },
}
