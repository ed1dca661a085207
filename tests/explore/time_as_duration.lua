-- A field that is still 0 means the start of the run, so `idle` is the time since then.
-- explore --set use=deadline | 2 | time since the start of the run \(line 19\)
-- explore --set use=timer | 2 | time since the start of the run \(line 20\)
-- explore --set use=random | 2 | time since the start of the run \(line 21\)
-- explore --set use=multiple | 2 | time since the start of the run \(line 22\)
-- explore --set use=ages | 2 | time since the start of the run \(line 23\)
-- explore --set use=row | 2 | compares its clock with 1.50 ms after the start
-- explore --set use=days | 2 | compares its clock with .* after the start
-- explore --set use=backdated | 2 | compares its clock with 5.00 ms after the start
-- explore --set use=backdated_before | 3 | negative early in a run
-- explore --set use=tested | 0 | no time that is compared with 0 is the very start
-- explore --set use=over | 0 | none fails in any run
local use = param("use", "deadline")

local function on_hello(me, m)
  local now = me:clock()
  local idle = now - me.last
  if use == "over" then me:arm("wake", me.last - now) end
  if use == "deadline" then me:arm("wake", 10 * ms - idle) end
  if use == "timer" then me:arm("wake", idle + 1 * ms) end
  if use == "random" then me:arm("wake", uniform(0, idle)) end
  if use == "multiple" then me.last = now * 2 end
  if use == "ages" then me.is_early = idle < (now - m.sent) * 2 end
  if use == "row" then
    me.heard[0], me.limit[0] = now, 1500 * us
    me.is_early = me.heard <= me.limit
  end
  if use == "days" then me.is_early = now < 400000 * s end
  if use == "backdated" then
    me.last = now - 5 * ms
    me.is_early = me.last < 0 * ms
  end
  if use == "backdated_before" then
    me.last = now - 5 * ms
    me:arm("wake", "1ms")
  end
  if use == "tested" then
    me.last = now
    if me.last ~= 0 * ms then me:arm("wake", me.last + 10 * ms - now) end
  end
end

local waiter = algorithm {
  name = "waiter", messages = { HELLO = { "hello", sent = 0 * ms } },
  state = { last = 0 * ms, is_early = false, heard = per_node(0 * ms), limit = per_node(0 * ms) },
  on_boot = function(me) if me.id == 0 then me:send(1, "HELLO", { sent = me:clock() }) end end,
  on_message = { HELLO = on_hello },
  on_timer = { wake = function(me) me.is_early = use ~= "over" and me.last < 0 * ms end },
}

return scenario {
  nodes = 2, run = waiter {}, duration = "1s", links = { latency = uniform("1ms", "3ms") },
}
