-- Which of two crashes has lost the write?
local store = algorithm {
  name = "store", requests = { WRITE = {}, READ = {} }, indications = { HAS = { value = 0 } },
  stable = { value = 0 },
  on_boot = function(me) me:sync() end,
  on_request = {
    WRITE = function(me) me.value = 7 end,
    READ = function(me) me:indicate("HAS", { value = me.value }) end,
  },
}

property("kept", "the value stays", function(run)
  if run.HAS[1].value ~= 7 then return "it is gone", run.HAS[1] end
end)

local forgets = crash(0, { stable = "unsynced lost", lasts = "1ms" })
return scenario {
  nodes = 1, run = store {}, duration = "1s", expect = { kept = "violated" },
  faults = {
    at("1ms", request(0, "WRITE")), at("10ms", forgets), at("20ms", forgets),
    at("30ms", request(0, "READ")),
  },
}
