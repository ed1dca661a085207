-- A shift of a microsecond lets a handler take another branch, and the result says so.
-- explore | 1 | but not all of these messages
local age = algorithm {
  name = "age", provides = "ages", requests = { GO = {} },
  messages = { PING = { sent = 0 * ms }, OLD = "old", FRESH = "fresh" },
  state = { is_answered = false, has_ping = false, is_second = false },
  on_request = { GO = function(me)
    me.is_second = me.has_ping
    me:send(1 - me.id, "PING", { sent = me:clock() })
  end },
  on_message = {
    PING = function(me, m)
      me.has_ping = true
      me:send(m.from, me:clock() - m.sent >= 2 * ms and "OLD" or "FRESH")
    end,
    OLD = function(me) me.is_answered = true end,
    FRESH = function(me) me.is_answered = true end,
  },
}
property("first_only", "only the first node gets an answer", function(run)
  if run.nodes[1].is_answered and run.nodes[1].is_second then return "node 1 has one" end
end, { at = "any" })
return scenario {
  nodes = 2, run = age {}, duration = "1s", links = { latency = "2ms" },
  faults = { at("1ms", request(0, "GO")), at("3ms", request(1, "GO")) },
}
