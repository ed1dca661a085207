-- The lock serves the latest request first, and sends through a component that it uses.
-- explore | 1 | grants a request before one that happened before it
local ASK, ENTER, LEAVE = 1, 2, 3

local post = algorithm {
  name = "post", provides = "post",
  requests = { TELL = { to = 0, kind = 0 } }, indications = { HEAR = { who = 0, kind = 0 } },
  messages = { NEWS = { "{kind}", kind = 0 } },
  on_request = { TELL = function(me, m) me:send(m.to, "NEWS", { kind = m.kind }) end },
  on_message = { NEWS = function(me, m) me:indicate("HEAR", { who = m.from, kind = m.kind }) end },
}
local function tell(me, to, kind) me:request("post", "TELL", { to = to, kind = kind }) end

local latest_first = algorithm {
  name = "latest_first", provides = "mutex", uses = { "post" }, promises = { "granted_in_order" },
  state = { busy = false, stack = list(8, 0) },
  on_request = {
    ACQUIRE = function(me) for node = 0, me.nodes - 1 do tell(me, node, ASK) end end,
    RELEASE = function(me) tell(me, 0, LEAVE) end,
  },
  on_indication = {
    HEAR = function(me, m)
      if m.kind == ASK and me.id == 0 then me.stack:add(m.who) end
      if m.kind == ENTER then me:indicate("GRANTED") end
      if m.kind == LEAVE then me.busy = false end
      if not me.busy and #me.stack > 0 then
        me.busy = true
        tell(me, me.stack:remove(#me.stack), ENTER)
      end
    end,
  },
}

return scenario {
  nodes = 3, duration = "1s", run = latest_first { post = post {} },
  workload = lock_clients { entries = 1 },
}
