-- The fencing token of an entry that has ended still matters: the resource rejects smaller ones.
-- Node 1 enters and leaves before the others receive their grants, which overlap.
-- explore --set first=5 --set later=1 | 0 | fencing_safe +holds in all runs
-- explore --set first=5 --set later=5 | 1 | fencing_safe +violated
-- explore --set first=5 --set later=6 | 1 | fencing_safe +violated
local first, later = param("first", 5), param("later", 1)

local careless = algorithm {
  name = "careless",
  provides = "mutex",
  promises = { "fencing_safe", "no_deadlock" },
  state = { is_open = false, waits = false },
  messages = { OPEN = "" },
  on_request = {
    ACQUIRE = function(me)
      me.waits = me.id ~= 1 and not me.is_open
      if not me.waits then
        me:indicate("GRANTED", { resource = 0, fencing = me.id == 1 and first or later })
      end
    end,
    RELEASE = function(me)
      if me.id == 1 then me:send(0, "OPEN") me:send(2, "OPEN") end
    end,
  },
  on_message = {
    OPEN = function(me)
      me.is_open = true
      if me.waits then me:indicate("GRANTED", { resource = 0, fencing = later }) end
    end,
  },
}

local function once(p) p:lock(0) p:sleep("10ms") p:unlock(0) end

return scenario {
  nodes = 3,
  run = careless {},
  processes = { process(0, once), process(1, once), process(2, once) },
  expect = { mutual_exclusion = "any" },
}
