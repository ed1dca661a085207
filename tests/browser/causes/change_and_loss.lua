-- One answer is changed, and the other one is lost. Why does node 0 count only one?
--
-- Because of the loss, which the change must not hide.
local poll = algorithm {
  name = "poll", provides = "poll", requests = { POLL = {} }, state = { answers = 0 },
  messages = { QUESTION = {}, ANSWER = { value = 0 } },
  on_request = { POLL = function(me) me:broadcast("QUESTION") end },
  on_message = {
    QUESTION = function(me) me:send(0, "ANSWER", { value = 1 }) end,
    ANSWER = function(me) me.answers = me.answers + 1 end,
  },
}

property("all_answer", "node 0 gets two answers", function(run)
  if run.nodes[0].answers < 2 then return "node 0 has only one answer" end
end)

return scenario {
  nodes = 3, run = poll {}, duration = "1s",
  faults = {
    at("1ms", request(0, "POLL")),
    drop("ANSWER", nth(1), { from = 1 }),
    change("ANSWER", nth(1), { value = 7 }, { from = 2 }),
  },
}
